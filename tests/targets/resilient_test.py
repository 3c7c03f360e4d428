"""The built-in profile `resilient`, and switching endpoints to it."""
import tempfile
import unittest
from pathlib import Path

import harness
from node_case import NodeCase
from ports import free_port
from procedures import commands, shell

FIELDS = {"retry_statuses": "300-599,!410", "retry_any_error": True}
PORT = free_port()


def profile_of(api):
    [found] = (one for one in api.call("GET", "/v1/profiles")["data"]
               if one["name"] == "resilient")
    return found


class Resilient(NodeCase):
    settings = ("api.default_profile=resilient", "guard.brokers=127.0.0.1/32")

    def create(self, key="", **fields):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": f"http://127.0.0.1:{PORT}/",
            "types": ["*"], **fields}, key=key)

    def read(self, endpoint):
        return self.api.call("GET", f"/v1/endpoints/{endpoint['id']}")

    def test_is_the_default_also_in_the_portal(self):
        listed = profile_of(self.api)
        self.assertEqual(
            (listed["fields"], listed["built_in"], listed["default"]),
            (FIELDS, True, True))
        token = self.api.call(
            "POST", f"/v1/tenants/{self.tenant}/portal", {})["token"]
        for made in self.create(), self.create(key=token):
            self.assertLessEqual(FIELDS.items(), self.read(made).items())

    def test_the_manual_switches_plain_endpoints_and_keeps_their_settings(self):
        own = {"ordering": "strict", "retry": "1m 1h", "format": "envelope",
               "signature": "v1 svix", "timeout_seconds": 7}
        plain = self.create(profile=None, **own)
        declared = self.create(profile=None)
        harness.sql(self.db, "update postrider.endpoint set managed = true "
                    "where url = %s and id = (select max(id) from "
                    "postrider.endpoint)", declared["url"])
        others = [
            self.read(declared),
            self.create(profile="svix"),
            self.create(profile=None, retry_statuses="500-599"),
            self.create(url=f"amqp://127.0.0.1:{PORT}/",
                        target={"exchange": "e"},
                        auth={"type": "basic", "username": "u",
                              "password": "p"})]
        [switch] = commands("profiles.md", "Resilient")
        shell(switch, Path(tempfile.gettempdir()),
              POSTRIDER_URL=f"http://127.0.0.1:{self.api.port}",
              POSTRIDER_TOKEN_FILE=str(harness.API_KEY))
        self.assertLessEqual((FIELDS | own | {"profile": "resilient"}).items(),
                             self.read(plain).items())
        for other in others:
            self.assertEqual(self.read(other)["version"], other["version"])

    def test_a_blocked_address_is_retried_and_never_contacted(self):
        with harness.receiver({}) as (origin, received), \
                harness.migrated_database() as db:
            with harness.node(db) as (api, _):
                api.call("PUT", "/v1/tenants/t", {})
                api.call("POST", "/v1/endpoints", {
                    "tenant": "t", "url": origin, "types": ["*"],
                    "profile": "resilient", "retry": "100ms attempts=100"})
            with harness.node(db, "guard.allow=127.0.0.2/32") as (api, _):
                for _ in range(20):
                    api.call("POST", "/v1/events", {
                        "tenant": "t", "type": "a", "payload": {}})
                harness.poll(lambda: len(api.call(
                    "GET", "/v1/attempts?error=address_blocked")["data"]) > 7)
            self.assertEqual(received, [])
            with harness.node(db):
                harness.poll_equal(lambda: len(received), 20)

    def test_an_operators_own_profile_of_that_name_wins(self):
        with tempfile.NamedTemporaryFile("w", suffix=".toml") as file:
            print('[[profile]]\nname = "resilient"\nretry = "1m"',
                  file=file, flush=True)
            with harness.node(self.db, "node.name=own", "node.role=api",
                              POSTRIDER_CONFIG=file.name) as (self.api, _):
                self.assertFalse(profile_of(self.api)["built_in"])
                made = self.create(profile="resilient")
        self.assertEqual(
            (made["retry"], made["retry_statuses"], made["retry_any_error"]),
            ("1m", None, False))


if __name__ == "__main__":
    unittest.main()
