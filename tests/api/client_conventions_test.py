"""What clients that are generated from the OpenAPI document rely on."""
import json
import subprocess
import unittest
import urllib.request
from pathlib import Path

from harness import migrated_database, node, receiver

ROOT = Path(__file__).resolve().parents[2]
EVENT = {"type": "a.b", "payload": 1}


class ClientConventions(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        db = cls.enterClassContext(migrated_database())
        origin, _ = cls.enterClassContext(receiver({}))
        cls.endpoint = {"url": origin, "types": ["none"]}
        cls.api, _ = cls.enterClassContext(node(db))
        cls.api.call("PUT", "/v1/tenants/acme", {})
        cls.key = cls.api.call("POST", "/v1/api-keys", {
            "name": "shop", "tenant": "acme",
            "scopes": ["ingest", "read", "manage"]})["key"]
        cls.document = cls.api.call("GET", "/openapi.json")

    def test_a_tenants_key_supplies_the_tenant(self):
        for path, body in (("/v1/events", EVENT),
                           ("/v1/endpoints", self.endpoint)):
            for given in {}, {"tenant": None}:
                made = self.api.call("POST", path, body | given, key=self.key)
                stored = self.api.call("GET", f"{path}/{made['id']}")
                self.assertEqual(stored["tenant"], "acme")
            for tenant, status in ("other", 403), ("", 422):
                self.assertEqual(status, self.api.request(
                    "POST", path, body | {"tenant": tenant}, self.key).status)
        for key, rejected in (self.key, 0), ("", 2):
            self.assertEqual(rejected, self.api.call(
                "POST", "/v1/events/batch", [EVENT] * 2, key=key)["rejected"])

    def test_a_cloud_event_may_have_data_that_looks_like_an_event(self):
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(urllib.request.Request(
                f"http://127.0.0.1:{self.api.port}/v1/events",
                json.dumps(EVENT).encode(), {
                    "Authorization": f"Bearer {self.key}",
                    "Content-Type": "application/json", "ce-specversion": "1.0",
                    "ce-id": "1", "ce-source": "/", "ce-type": "outer"})) as r:
            stored = self.api.call("GET", f"/v1/events/{json.load(r)['id']}")
        self.assertEqual(stored["type"], "outer")

    def test_the_detail_names_the_field(self):
        self.api.call("PUT", "/v1/event-types/checked", {
            "validate": "reject",
            "schema": {"properties": {"n": {"type": "string"}}}})
        for path, body, start in [
                ("/v1/events", EVENT, "1 validation error: /tenant is missing"),
                ("/v1/endpoints", self.endpoint | {"rate": "x"},
                 "2 validation errors: /tenant is missing"),
                ("/v1/events",
                 {"tenant": "acme", "type": "checked", "payload": {"n": 1}},
                 "the event was not stored: /payload/n ")]:
            problem = self.api.request("POST", path, body).json()
            self.assertEqual(problem["status"], 422)
            self.assertEqual(problem["detail"][:len(start)], start)

    def test_a_list_is_repeated_or_has_commas(self):
        a, b, _ = (self.api.call("POST", "/v1/endpoints", self.endpoint | {
            "tenant": "acme"})["id"] for _ in range(3))
        for query in f"ids={a}&ids={b}", f"ids={a},{b}":
            found = self.api.call("GET", f"/v1/endpoints?{query}")["data"]
            self.assertCountEqual([one["id"] for one in found], [a, b])

    def test_every_operations_error_codes_are_listed(self):
        components = self.document["components"]
        used = {code for response in components["responses"].values()
                for code in response["x-codes"]}
        self.assertIn("unknown_tenant", used)
        self.assertEqual(
            used - set(components["schemas"]["ErrorCode"]["enum"]), set())

    def test_the_offline_reference_is_current(self):
        written = subprocess.check_output(
            ROOT / "api/openapi/write-reference",
            input=json.dumps(self.document).encode())
        stored = (ROOT / "docs/api-reference.md").read_bytes()
        self.assertEqual(stored.splitlines(), written.splitlines(),
                         "run api/openapi/write-reference")


if __name__ == "__main__":
    unittest.main()
