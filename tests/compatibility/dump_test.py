"""A database written by a release works after an upgrade."""
import hmac
import json
import subprocess
import tempfile
import unittest
from base64 import b64decode
from contextlib import suppress
from pathlib import Path

from psycopg2 import errors

import stored_features
import stored_integrations
from differences import differences
from harness import database, node, poll, postrider, receiver, sql
from releases import RELEASES

CREDENTIALS = {"queued": "Basic dXNlcjp0ZXN0", "failed": "Bearer test-token"}


def verify_ed25519(public_key, message, signature):
    der_prefix = bytes.fromhex("302a300506032b6570032100")
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "key").write_bytes(der_prefix + public_key)
        Path(folder, "message").write_bytes(message)
        Path(folder, "signature").write_bytes(signature)
        subprocess.check_output(
            "openssl pkeyutl -verify -pubin -keyform DER -inkey key -rawin "
            "-in message -sigfile signature".split(), cwd=folder)


class Dump(unittest.TestCase):
    rewritten_column = ""
    maxDiff = None
    release = RELEASES["0.1.0"]

    def read(self, name):
        return (self.release.folder / name).read_text("utf-8")

    def create_database(self):
        return self.enterContext(database())

    def setUp(self):
        self.stored = json.loads(self.read("contents.json"))
        self.db = self.create_database()
        # Roles are cluster-wide, so another test may be creating this one.
        with suppress(errors.DuplicateObject, errors.UniqueViolation):
            sql(self.db, "create role postrider_producer nologin")
        sql(self.db, self.read("dump.sql"))

    def migrate(self):
        postrider("migrate", "up", db=self.db)

    def test_upgrade(self):
        self.check_migration_keeps_every_row()
        self.check_api_uses_stored_data()
        self.check_unfinished_deliveries_arrive()
        self.check_producer_role_can_publish()

    def check_migration_keeps_every_row(self):
        queries = [query for query, in sql(self.db, """
            select format('select row(%%s)::text from postrider.%%I',
                          string_agg(quote_ident(column_name), ', '),
                          table_name)
            from information_schema.columns where table_schema = 'postrider'
              and table_name || '.' || column_name <> %s
            group by table_name""", self.rewritten_column)]
        before = {query: set(sql(self.db, query)) for query in queries}
        self.assertTrue(any(before.values()))
        self.migrate()
        for query, rows in before.items():
            self.assertEqual(rows - set(sql(self.db, query)), set(), query)

    def check_api_uses_stored_data(self):
        with node(self.db, "node.role=api") as (api, _):
            key = self.stored["keys"]["admin"]
            responses = json.loads(self.read("responses.json"))
            for path, released in responses.items():
                with self.subTest(path):
                    current = api.call("GET", path, key=key)
                    self.assertEqual(list(differences(released, current)), [])
            self.check_idempotency_keys(api)
            self.check_api_keys_and_schema(api)

    def check_producer_role_can_publish(self):
        publish = ("set role postrider_producer; select deliveries "
                   "from postrider.publish('acme', %s, '{}'::text)")
        self.assertEqual(sql(self.db, publish, "order.queued"), [(1,)])
        with self.assertRaises(errors.CheckViolation):
            sql(self.db, publish, "invoice.paid")

    def check_unfinished_deliveries_arrive(self):
        origin, received = self.enterContext(receiver({}))
        sql(self.db, "update postrider.endpoint set url = replace(url, %s, %s)",
            self.stored["origin"], origin)
        events = {event["key"]: event for event in self.stored["events"]
                  if event["state"] != "succeeded"}
        waiting = {key for key, event in events.items()
                   if event["state"] == "failed"
                   or event["endpoint"] == "paused"}

        def arrived():
            return {webhook.headers["X-Event"] for webhook in received}

        def expect(keys):
            for key in keys:
                path = f"/v1/deliveries/{events[key]['delivery']}"
                poll(lambda: api.call("GET", path)["state"] == "succeeded",
                     lambda: api.call("GET", path))
            self.assertEqual(arrived(), keys)

        with node(self.db, "health.cooldowns=1s") as (api, _):
            expect(set(events) - waiting)
            paused = self.stored["endpoints"]["paused"]["id"]
            api.call("POST", f"/v1/endpoints/{paused}/resume", {})
            for event in events.values():
                if event["state"] == "failed":
                    api.call("POST",
                             f"/v1/deliveries/{event['delivery']}/retry")
            expect(set(events))
        for webhook in received:
            event = events[webhook.headers["X-Event"]]
            with self.subTest(event["key"], state=event["state"]):
                self.check_webhook(webhook, event)

    def check_idempotency_keys(self, api):
        for event in self.stored["events"]:
            result = api.call("POST", "/v1/events", event["request"],
                              idempotency_key=event["key"])
            self.assertEqual(result["id"], event["id"])
        for key, endpoint in self.stored["endpoints"].items():
            result = api.call("POST", "/v1/endpoints", endpoint["request"],
                              idempotency_key=key)
            self.assertEqual(result["id"], endpoint["id"])

    def check_api_keys_and_schema(self, api):
        api.call("GET", "/v1/endpoints", key=self.stored["keys"]["read"])
        for scope, tenant, total, status in (
                ("ingest", "acme", 1, 201), ("ingest", "acme", "text", 422),
                ("ingest", "other", 1, 403), ("read", "acme", 1, 403)):
            response = api.request("POST", "/v1/events", {
                "tenant": tenant, "type": "invoice.paid",
                "payload": {"total": total}}, key=self.stored["keys"][scope])
            self.assertEqual(response.status, status, response.body)

    def check_webhook(self, webhook, event):
        endpoint = self.stored["endpoints"][event["endpoint"]]
        request = event["request"]
        self.assertEqual(webhook.path, f"/{event['endpoint']}")
        self.assertEqual(webhook.body, b64decode(request["payload_base64"]))
        self.assertEqual(webhook.has_certificate,
                         "client_certificate" in endpoint["request"])
        headers = {"Content-Type": request["content_type"],
                   "traceparent": request["traceparent"],
                   "X-Postrider-Event-Id": event["id"],
                   "Authorization": CREDENTIALS.get(event["endpoint"]),
                   **endpoint["request"].get("headers", {})}
        # Receivers deduplicate on this ID, so an upgrade must not change it.
        if event["key"] in self.stored["webhook_ids"]:
            headers["webhook-id"] = self.stored["webhook_ids"][event["key"]]
        self.assertEqual({name: webhook.headers[name] for name in headers},
                         headers)
        self.check_signatures(webhook, endpoint)

    def check_signatures(self, webhook, endpoint):
        headers = webhook.headers
        prefix = f"{headers['webhook-id']}.{headers['webhook-timestamp']}."
        message = prefix.encode() + webhook.body
        signatures = {"v1": [], "v1a": []}
        for entry in headers["webhook-signature"].split():
            scheme, value = entry.split(",")
            signatures[scheme].append(b64decode(value))
        self.assertCountEqual(signatures["v1"], [
            hmac.digest(b64decode(secret.removeprefix("whsec_")), message,
                        "sha256") for secret in endpoint["secrets"]])
        if "public_key" in endpoint:
            key = b64decode(endpoint["public_key"].removeprefix("whpk_"))
            verify_ed25519(key, message, signatures["v1a"][0])
            digest = hmac.digest(endpoint["secrets"][-1].encode(), webhook.body,
                                 "sha256")
            self.assertEqual(headers["X-Signature"], f"sha256={digest.hex()}")


class DumpWithFeatures(Dump):
    release = RELEASES["0.2.0"]

    def test_upgrade(self):
        super().test_upgrade()
        self.check_features()

    def check_features(self):
        stored_features.check(self, self.db, self.stored["features"])


class DumpWithIntegrations(DumpWithFeatures):
    release = RELEASES["0.3.0"]

    def setUp(self):
        super().setUp()
        # As in an upgrade in place. Nodes would otherwise find the server
        # changed, take that for a restore, and make sequence numbers jump.
        sql(self.db, "update postrider.history "
                     "set cluster = null, objects = null, timeline = null")

    def check_features(self):
        stored_integrations.check(self, self.db, self.stored["integrations"])
        super().check_features()


if __name__ == "__main__":
    unittest.main()
