"""The portal's limits under /api/v1. portal_routes_test.py has the routes."""
import unittest

from harness import API_KEY, sql
from portal_case import MASK, PortalCase
from svix_cases import ALLOW_ORIGIN, SECRET, from_page, preflight

ELSEWHERE = "https://127.0.0.1:8443/hook"  # nothing is sent there


class SvixPortal(PortalCase):
    settings = ("limits.tenant_endpoints=2",)

    def setUp(self):
        super().setUp()
        self.endpoints = f"/api/v1/app/{self.tenant}/endpoint"
        self.hook = f"{self.endpoints}/hook"
        self.url = {"url": f"{self.origin}/hook"}

    def test_closed_fields(self):
        path = self.endpoint(uid="hook", rate=5)
        before = self.api.call("GET", path)
        for field, word in (({"uid": "mine"}, "uid"),
                            ({"rateLimit": 9}, "rate"),
                            ({"throttleRate": 9}, "rate"),
                            ({"metadata": {"a": "b"}}, "metadata"),
                            ({"disabled": True}, "disabled")):
            for method, target in (("POST", self.endpoints), ("PUT", self.hook),
                                   ("PATCH", self.hook)):
                self.refused(method, target, self.url | field, word)
        self.refused("PATCH", self.hook, {"uid": None}, "uid")
        self.refused("PATCH", self.hook, {"rateLimit": None}, "rate")
        self.refused("PUT", f"{self.endpoints}/new", self.url, "uid")
        self.assertEqual(self.api.call("GET", path), before)

    def test_a_put_keeps_what_the_operator_set(self):
        path = self.endpoint(uid="hook", rate=2.5, ordering="strict",
                             method="PUT", template={"body": {"a": "${type}"}})
        self.api.call("PATCH", self.hook, {"metadata": {"plan": "free"}})
        before = self.api.call("GET", path)
        for body in self.allowed("GET", self.hook), self.url:
            self.assertEqual(self.allowed("PUT", self.hook, body)["metadata"],
                             {})
            self.assertEqual(
                self.api.call("GET", path) | {"version": 0, "updated_at": 0},
                before | {"version": 0, "updated_at": 0})
            self.assertEqual(self.api.call("GET", self.hook)["metadata"],
                             {"plan": "free"})

    def test_credentials_do_not_follow_the_url(self):
        path = self.endpoint(uid="hook", headers={"X-Api-Key": "secret"})
        for method in "PUT", "PATCH":
            self.refused(method, self.hook, {"url": ELSEWHERE}, "X-Api-Key")
            self.allowed(method, self.hook, {"url": f"{self.origin}/{method}"})
        masked = {"url": ELSEWHERE, "headers": {"X-Api-Key": MASK}}
        self.assertEqual(self.api.request(
            "PATCH", self.hook, masked, key=self.token).status, 422)
        self.allowed("PATCH", self.hook, masked | {"headers": {"X-New": "1"}})
        self.assertEqual(self.api.call("GET", path)["headers"], {"X-New": "1"})
        self.api.call("PATCH", path, {"auth": {"type": "bearer", "token": "t"}})
        self.refused("PUT", self.hook, self.url | {"headers": {}}, "auth")

    def test_a_templates_credentials_do_not_follow_the_url(self):
        topic = {"X-Topic": "${type}"}
        path = self.endpoint(uid="hook",
                             template={"headers": topic | {"X-Pin": "1234"}})
        self.allowed("PUT", self.hook, {"url": ELSEWHERE})
        self.assertEqual(self.api.call("GET", path)["template"],
                         {"headers": topic})

    def test_an_operators_disable_stays(self):
        self.api.call("POST", self.endpoint(uid="hook") + "/disable")
        self.refused("PATCH", self.hook,
                     {"disabled": False, "description": "new"}, "operator")
        self.assertEqual(self.allowed("GET", self.hook)["description"], "")
        self.assertTrue(self.allowed("PUT", self.hook, self.url)["disabled"])
        self.refused("DELETE", self.hook, None, "operator")
        self.refused("POST", f"{self.hook}/send-example", {"eventType": "a"},
                     "operator")

    def test_a_declared_endpoint_can_only_be_viewed(self):
        self.endpoint(uid="hook", headers={"X-Shop": "1"})
        event = self.deliver(self.tenant)["event"]
        sql(self.db, "update postrider.endpoint set managed = true "
            "where tenant = %s", self.tenant)
        self.assertEqual(self.allowed("GET", f"{self.hook}/headers"),
                         {"headers": {"X-Shop": MASK}, "sensitive": ["X-Shop"]})
        for method, path, body in (
                ("PUT", "", self.url), ("PATCH", "", {}), ("DELETE", "", None),
                ("GET", "/secret", None), ("POST", "/secret/rotate", {}),
                ("PUT", "/headers", {"headers": {}}), ("PATCH", "/headers", {}),
                ("POST", "/send-example", {"eventType": "a"})):
            self.refused(method, self.hook + path, body, "configuration file")
        self.refused("POST", f"/api/v1/app/{self.tenant}/msg/{event}/endpoint/"
                     "hook/resend", None, "configuration file")

    def test_the_endpoint_limit(self):
        for _ in range(2):
            self.allowed("POST", self.endpoints, self.url | {
                "secret": SECRET, "channels": ["eu"], "filterTypes": ["a"],
                "headers": {"X-A": "1"}, "metadata": {}, "disabled": False})
        response = self.api.request("POST", self.endpoints, self.url,
                                    key=self.token)
        self.assertEqual(response.json()["code"], "tenant_quota")

    def test_archived_types_are_hidden(self):
        types = "/api/v1/event-type"
        self.api.call("POST", types,
                      {"name": "old", "description": "", "archived": True})
        self.assertEqual(
            self.allowed("GET", f"{types}?include_archived=true")["data"], [])
        self.assertEqual(
            self.api.request("GET", f"{types}/old", key=self.token).status, 404)

    def test_cors_is_only_for_portal_tokens_and_their_routes(self):
        for key, path, status, origin in (
                (self.token, self.endpoints, 200, "*"),
                (self.token, self.hook, 404, "*"),
                ("prt_" + "0" * 48, self.endpoints, 401, "*"),
                (self.token, "/v1/endpoints", 200, None),
                (API_KEY.read_text().strip(), self.endpoints, 200, None),
                ("pr_" + "0" * 48, self.endpoints, 401, None)):
            response = from_page(self.api, "GET", path,
                                 {"Authorization": f"Bearer {key}"})
            self.assertEqual((response.status, response.headers[ALLOW_ORIGIN]),
                             (status, origin))
        for method, path in (("POST", f"/api/v1/app/{self.tenant}/msg"),
                             ("GET", "/api/v1/app"), ("GET", "/v1/endpoints")):
            self.assertIsNone(
                preflight(self.api, method, path).headers[ALLOW_ORIGIN])


if __name__ == "__main__":
    unittest.main()
