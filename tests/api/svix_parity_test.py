"""The cases shared with Svix's server, on two nodes, and their edges here."""
import unittest
from datetime import datetime, timedelta, timezone

from harness import migrated_database, node, poll, receiver, sql
from svix_cases import PRIVATE_KEY, PUBLIC_KEY, SECRET, Script, SvixCases

OPERATIONAL = "/api/v1/app/postrider/endpoint/svix"


class Parity(SvixCases, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db = cls.enterClassContext(migrated_database())
        cls.script = Script()
        cls.origin, cls.received = cls.enterClassContext(receiver(cls.script))
        cls.api, _ = cls.enterClassContext(node(cls.db))
        cls.second, _ = cls.enterClassContext(node(cls.db, "node.name=second"))
        cls.subscribe("svix.*")

    @classmethod
    def subscribe(cls, *types):
        cls.api.call("PUT", OPERATIONAL, {"url": f"{cls.origin}/operational",
                                          "filterTypes": types})

    def native(self, endpoint, change=None):
        return self.api.call("PATCH" if change else "GET",
                             f"/v1/endpoints/{endpoint}", change)

    def retry_five_times(self, endpoint):
        self.native(endpoint, {"retry": "20ms attempts=6",
                               "retry_statuses": "5xx"})

    def test_only_the_signature_differs_from_a_native_endpoint(self):
        ours = self.native(self.create()["id"])
        plain = self.api.call("POST", "/v1/endpoints", {
            "tenant": self.uid, "url": ours["url"], "types": ["*"]})
        self.assertEqual(
            {name: value for name, value in ours.items()
             if value != plain.get(name) and name not in (
                 "id", "uid", "version", "created_at", "updated_at")},
            {"signature": "v1 svix"})
        self.api.call("PUT", f"{self.app}/endpoint/{plain['id']}",
                      {"url": ours["url"]})
        self.assertEqual(self.native(plain["id"])["signature"], "v1")

    def test_a_custom_svix_header_is_kept(self):
        endpoint = self.create(headers={"Svix-Id": "mine"})["id"]
        self.assertEqual(self.native(endpoint)["signature"], "v1")

    def test_while_an_older_node_runs(self):
        sql(self.db, "insert into postrider.node (id, name, migrations, "
            "lease_ms) values (gen_random_uuid(), 'old', 97, 600000)")
        self.addCleanup(sql, self.db,
                        "delete from postrider.node where name = 'old'")
        endpoint = self.create(secret=SECRET)["id"]
        for method, path, body in (
                ("POST", f"{self.app}/endpoint",
                 {"url": self.origin, "secret": PRIVATE_KEY}),
                ("POST", f"{self.hook}/secret/rotate", {"key": PRIVATE_KEY}),
                ("PATCH", self.app, {"uid": "later"})):
            self.assertEqual(
                self.api.request(method, path, body).json()["code"],
                "upgrade_in_progress")
        self.assertEqual(self.native(endpoint)["signature"], "v1")
        self.assertEqual(self.api.call("GET", f"{self.hook}/secret"),
                         {"key": SECRET})

    def test_a_generated_key_is_of_the_current_kind(self):
        other = "header=X-Sig signed='a v1 ${body}'"
        endpoint = self.create()["id"]
        self.native(endpoint, {"signature": f"{other} v1"})
        self.api.call("PATCH", self.hook, {"secret": PRIVATE_KEY})
        self.assertEqual(self.native(endpoint)["signature"],
                         f"v1a svix {other}")
        self.rotate(None, 600)
        key = self.api.call("GET", f"{self.hook}/secret")["key"]
        self.assertRegex(key, "^whpk_")
        self.assertNotEqual(key, PUBLIC_KEY)

    def test_a_refused_change_of_kind_stores_nothing(self):
        endpoint = self.create()["id"]
        for _ in range(4):
            self.rotate(None, 600)
        before = self.native(endpoint)
        response = self.api.request("POST", f"{self.hook}/secret/rotate",
                                    {"key": PRIVATE_KEY})
        self.assertEqual(response.json()["code"], "too_many_secrets")
        self.assertEqual(self.native(endpoint), before)

    def test_a_uid_moves_at_once_on_every_node(self):
        other = self.api.call("POST", "/api/v1/app", {"name": "B"})["id"]
        name = f"moving-{self.uid}"
        for app in self.app, f"/api/v1/app/{other}":
            self.api.call("PATCH", app, {"uid": name})
            self.assertEqual(
                self.api.request("PUT", f"/v1/tenants/{name}", {}).status, 409)
            message = self.second.call("POST", f"/api/v1/app/{name}/msg", {
                "eventType": "a", "payload": {}})["id"]
            self.api.call("GET", f"{app}/msg/{message}")
            self.api.call("PATCH", app, {"uid": None})

    def test_operational_events_need_a_subscription_that_names_them(self):
        self.addCleanup(self.subscribe, "svix.*")
        self.subscribe("svix.endpoint.deleted")
        everything = self.api.call("POST", "/api/v1/app/postrider/endpoint",
                                   {"url": self.origin})["id"]
        self.addCleanup(self.api.call, "DELETE", f"/v1/endpoints/{everything}")
        self.create()
        self.api.call("DELETE", self.hook)
        self.assertEqual(
            sql(self.db, "select type from postrider.event where "
                "position(%s::bytea in payload) > 0", self.uid),
            [("svix.endpoint.deleted",)])

    def test_only_an_automatic_disable_is_reported_as_one(self):
        endpoint = self.create(disabled=True)["id"]
        self.api.call("PATCH", self.hook, {"disabled": False})
        self.event("endpoint.updated")
        self.script[f"/{self.uid}"] = [410]
        self.deliver()
        self.event("message.attempt.exhausted")
        poll(lambda: self.native(endpoint)["health"]["state"] == "suspended")
        history = self.api.call(
            "GET", f"/v1/endpoints/{endpoint}/health/history")["data"]
        sql(self.db, """
            update postrider.endpoint_health
            set suspended_since = now() - interval '8 days', retire_at = now(),
                revision = nextval('postrider.endpoint_health_revision')
            where state = 'suspended'""")
        data = self.event("endpoint.disabled")
        self.assertAlmostEqual(datetime.fromisoformat(data.pop("failSince")),
                               datetime.fromisoformat(history[0]["at"]),
                               delta=timedelta(milliseconds=1))
        self.assertEqual(data, {"appId": self.uid, "appUid": self.uid,
                                "endpointId": endpoint, "endpointUid": "hook"})

    def test_a_delivery_that_expires_unsent_is_exhausted(self):
        self.api.call("POST", f"/v1/endpoints/{self.create()['id']}/pause")
        soon = datetime.now(timezone.utc) + timedelta(seconds=3)
        self.api.call("POST", "/v1/events", {
            "tenant": self.uid, "type": "a", "id": "outbox:1", "payload": {},
            "expires_at": soon.isoformat()})
        data = self.event("message.attempt.exhausted", msgEventId="outbox:1")
        self.assertEqual(data["lastAttempt"]["responseStatusCode"], 0)
        self.api.call("GET", f"{self.app}/msg/{data['msgId']}/attempt/"
                      + data["lastAttempt"]["id"])


if __name__ == "__main__":
    unittest.main()
