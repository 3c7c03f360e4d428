"""After a failover nodes follow the database, whatever they had cached."""
import hmac
import http.client
import json
import tempfile
import time
import unittest
from base64 import b64decode, b64encode
from contextlib import closing
from pathlib import Path

from harness import (API_KEY, BINARY, MASTER_KEY, environment, poll, poll_equal,
                     serving)
from servers import Pair
from tenant_traffic import Case, changes_seen, event

CONFIG = f"""
node.threads = 1
api = {{listen = "127.0.0.1:0", key_file = "{API_KEY}"}}
admin.listen = "127.0.0.1:0"
storage.secret_key_file = "{MASTER_KEY}"
guard.allow = ["127.0.0.1/32"]
delivery.heartbeat = "500ms"
[[tenant]]
id = "declared"
"""


def is_signed_with(request, secret):
    signed = f"{request.id}.{request.headers['webhook-timestamp']}.".encode()
    digest = hmac.digest(b64decode(secret.removeprefix("whsec_")),
                         signed + request.body, "sha256")
    return f"v1,{b64encode(digest).decode()}" in request.headers[
        "webhook-signature"].split()


def post_webhook(api, source, secret, key):
    body = json.dumps({"tenant": "ann", "key": key}).encode()
    with closing(http.client.HTTPConnection("127.0.0.1", api.port)) as link:
        link.request("POST", f"/in/{source}", body, {
            "Content-Type": "application/json", "X-GitHub-Event": "push",
            "X-GitHub-Delivery": key, "X-Hub-Signature-256":
            "sha256=" + hmac.digest(secret.encode(), body, "sha256").hex()})
        return link.getresponse().status


class Caches(Case):
    def test_endpoints_and_their_secrets(self):
        pair = Pair(self)
        with self.node(pair.host_list) as (api, _):
            made = {name: self.subscribe(api, "ann", name)
                    for name in ("deleted", "paused", "moved", "rotated")}
            at = {name: f"/v1/endpoints/{one['id']}"
                  for name, one in made.items()}
            self.publish(api, "ann", "first")
            self.check_record(pair.primary, self.accepted)
            pair.cut()
            api.call("DELETE", at["deleted"])
            api.call("POST", at["paused"] + "/pause", {})
            api.call("PATCH", at["moved"], {"url": self.url("ann", "other")})
            secret = api.call("POST", at["rotated"] + "/secret/rotate",
                              {})["secret"]

            def changes_apply():
                key = f"lost-{len(self.accepted)}"
                self.publish(api, "ann", key)
                poll(lambda: len(self.arrivals(key)) >= 2)
                return [one.path for one in self.arrivals(key)
                        if one.path == "/ann/other"
                        or is_signed_with(one, secret)][1:]

            self.assertTrue(poll(changes_apply))
            pair.fail_over()
            self.publish(api, "ann", "second")
            self.check_record(pair.standby, [("ann", "second")])
            self.assertEqual(len(self.arrivals("second")), 4)
            for one in self.arrivals("second"):
                self.assertTrue(is_signed_with(
                    one, made[one.path.split("/")[2]]["secret"]))
                self.assertFalse(is_signed_with(one, secret))

    def test_keys_types_sources_and_declared_resources(self):
        """Both histories make as many changes, so their versions are equal."""
        pair = Pair(self)
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "config").write_text(CONFIG)

        def change(name):
            key = self.insist(b, "POST", "/v1/api-keys",
                              {"name": name, "scopes": ["ingest"]})["key"]
            b.call("PUT", f"/v1/event-types/{name}", {
                "schema": {"type": "array"}, "validate": "reject"})
            b.call("PUT", f"/v1/sources/{name}", {
                "tenant": "ann", "provider": "github", "secret": name * 8})
            return key

        def effects(name, key):
            unique = str(time.monotonic_ns())
            body = event("ann", unique)
            return (a.request("POST", "/v1/events", body, key).status,
                    a.request("POST", "/v1/events",
                              body | {"type": name, "id": "t" + unique}).status,
                    post_webhook(a, name, name * 8, unique) < 300)

        in_force, unknown = (201, 422, True), (401, 201, False)
        with self.node(pair.host_list) as (b, _):
            self.subscribe(b, "ann")
            pair.cut()
            with serving([BINARY, "serve", "--config", folder / "config"],
                         environment(pair.host_list)) as (a, _):
                lost = change("lost")
                self.assertTrue(poll(lambda: effects("lost", lost) == in_force))
                a.call("GET", "/v1/tenants/declared")
                pair.fail_over()
                new = change("news")
                poll_equal(
                    lambda: (effects("news", new), effects("lost", lost)),
                    (in_force, unknown))
                # And they stay so.
                self.assertEqual(effects("news", new), in_force)
                self.assertEqual(effects("lost", lost), unknown)
                self.assertTrue(poll(lambda: a.request(
                    "GET", "/v1/tenants/declared").status == 200))

    def test_a_drained_node_stays_drained(self):
        pair = Pair(self, synchronous=True)
        owners = "select count(owner) from postrider.partition"
        with self.node(pair.host_list) as (api, admin):
            [only] = api.call("GET", "/v1/nodes")["data"]
            api.call("POST", f"/v1/nodes/{only['id']}/drain", {})
            self.assertTrue(poll(lambda: pair.primary.value(owners) == 0))
            pair.fail_over()
            self.assertTrue(poll(lambda: changes_seen(admin)["intact"]))
            self.assertTrue(poll(lambda: pair.standby.sql(
                "select id <> %s and drain from postrider.node",
                only["id"]) == [(True,)]))
            self.assertEqual(pair.standby.value(owners), 0)


if __name__ == "__main__":
    unittest.main()
