"""Every route of a node, called with portal tokens."""
import re
import unittest
from pathlib import Path

from harness import sql
from portal_case import PortalCase
from svix_cases import ALLOW_ORIGIN, preflight

READS = {"GET /v1/" + path for path in """
    session overview problems search series event-types event-types/{id} events
    events/{id} events/{id}/payload deliveries deliveries/{id}
    deliveries/{id}/attempts attempts attempts/{id} attempts/{id}/request
    dead-letters dead-letters/summary operations operations/{id} endpoints
    endpoints/{id} endpoints/{id}/health endpoints/{id}/health/history
    endpoints/{id}/stats endpoints/{id}/public-key endpoints/{id}/missed
    missed events/{id}/routing attempts/{id}/request/body""".split()} | {
    "POST /v1/events/search"}
CHANGES = {"POST /v1/" + path for path in """
    events/{id}/match events/{id}/replay deliveries/{id}/retry
    deliveries/{id}/reset deliveries/{id}/cancel dead-letters/retry replays
    endpoints endpoints/{id}/pause endpoints/{id}/resume endpoints/{id}/enable
    endpoints/{id}/recover missed/recover missed/dismiss
    endpoints/{id}/test endpoints/{id}/secret/rotate""".split()} | {
    "GET /v1/endpoints/{id}/secret", "PATCH /v1/endpoints/{id}",
    "DELETE /v1/endpoints/{id}", "DELETE /v1/operations/{id}"}
APP = "/api/v1/app/{app}"
HOOK = APP + "/endpoint/{endpoint}"
READS |= {f"GET {path}" for path in (
    "/api/v1/event-type", "/api/v1/event-type/{name}",
    "/api/v1/background-task", "/api/v1/background-task/{task}",
    APP + "/msg", APP + "/msg/{msg}", APP + "/msg/{msg}/endpoint",
    APP + "/msg/{msg}/attempt/{attempt}", APP + "/attempt/msg/{msg}",
    APP + "/attempt/endpoint/{endpoint}", APP + "/endpoint", HOOK,
    HOOK + "/headers", HOOK + "/msg", HOOK + "/stats", HOOK + "/attempt-stats")}
SVIX_REPLAYS = {f"POST {HOOK}/{action}"
                for action in ("recover", "replay-missing", "bulk-replay")}
CHANGES |= SVIX_REPLAYS | {
    f"POST {APP}/endpoint", f"PUT {HOOK}", f"PATCH {HOOK}", f"DELETE {HOOK}",
    f"PUT {HOOK}/headers", f"PATCH {HOOK}/headers", f"GET {HOOK}/secret",
    f"POST {HOOK}/secret/rotate", f"POST {HOOK}/send-example",
    "POST " + APP + "/msg/{msg}/endpoint/{endpoint}/resend"}
SIGN_OUT = {"DELETE /v1/session", "POST /api/v1/auth/logout"}
SVIX_SOURCES = Path(__file__).resolve().parents[2] / "api/svix"


class Routes(PortalCase):
    def setUp(self):
        super().setUp()
        self.api.call("PUT", "/v1/event-types/a.b", {})
        self.own = self.resources_of(self.tenant)
        self.foreign = self.resources_of(self.other)

    def resources_of(self, tenant):
        """Ids by the path segment that precedes them."""
        self.endpoint(tenant=tenant, url=self.origin + "/refuse",
                      signature="v1 v1a", headers={"X-Shop": "header-value"})
        attempt = self.deliver(tenant)
        # Each API deletes an endpoint, so /api/v1 gets its own.
        hook = self.api.call("POST", f"/api/v1/app/{tenant}/endpoint", {
            "url": self.origin, "headers": {"X-Shop": "header-value"},
            "metadata": {"note": "private-value"}})
        self.api.call(
            "PATCH", f"/api/v1/app/{tenant}/endpoint/{attempt['endpoint']}",
            {"metadata": hook["metadata"]})
        operation = self.api.call("POST", "/v1/replays", {
            "filter": {"tenant": tenant, "status": "cancelled"}})
        return {"tenants": tenant, "app": tenant, "app-portal-access": tenant,
                "portal": self.link(tenant)["id"], "attempts": attempt["id"],
                "endpoints": attempt["endpoint"], "events": attempt["event"],
                "deliveries": attempt["delivery"],
                "operations": operation["id"], "endpoint": hook["id"],
                "msg": attempt["event"], "attempt": attempt["id"],
                "background-task": operation["id"]}

    def routes(self):
        """Deletions come last."""
        paths = self.api.call("GET", "/openapi.json")["paths"]
        native = [f"{method.upper()} {path}" for path in paths
                  for method in paths[path] if method != "parameters"]
        # The OpenAPI document leaves out the Svix routes.
        tables = "".join(map(Path.read_text, SVIX_SOURCES.glob("*.cpp")))
        svix = [" ".join(found) for found in
                re.findall(r'{"([A-Z]+)",\s+"(/api/[^"]+)"', tables)]
        self.assertEqual(len(svix), tables.count("belongs::"))
        self.assertEqual((READS | CHANGES | SIGN_OUT) - {*native, *svix}, set())
        return sorted(native + svix, reverse=True)

    def request(self, route, ids, token, query=""):
        method, path = route.split()
        path = re.sub(r"([^/]+)/{\w+}",
                      lambda hole: f"{hole[1]}/{ids.get(hole[1], 'a.b')}", path)
        body = {"POST /v1/endpoints": self.draft(tenant=ids["tenants"]),
                "POST /v1/events/{id}/match": {"filter": {}},
                "POST /v1/events/search": {"tenant": ids["tenants"]},
                "POST /v1/missed/recover": {"tenant": ids["tenants"]},
                "POST /v1/missed/dismiss": {"tenant": ids["tenants"]},
                "POST /v1/replays": {"filter": {"tenant": ids["tenants"]}},
                "POST /v1/dead-letters/retry": {
                    "tenant": ids["tenants"], "expect_count": 1},
                f"POST {APP}/endpoint": {"url": self.origin},
                f"PUT {HOOK}": {"url": self.origin},
                f"PUT {HOOK}/headers": {"headers": {}},
                f"POST {HOOK}/send-example": {"eventType": "a.b"},
                **dict.fromkeys(SVIX_REPLAYS,
                                {"since": "2001-01-01T00:00:00Z"}),
                }.get(route, None if method == "GET" else {})
        if route == "GET /v1/search":
            query += f"&q={ids['events']}"
        return self.api.request(method, f"{path}?{query.lstrip('&')}", body,
                                key=token)

    def changes(self):
        return sql(self.db, "select count(*) from postrider.audit_log")

    def test_a_token_may_call_exactly_the_listed_routes(self):
        for route in self.routes():
            token = self.link()["token"] if route in SIGN_OUT else self.token
            response = self.request(route, self.own, token)
            with self.subTest(route, body=response.body):
                if route in READS | CHANGES | SIGN_OUT:
                    self.assertIn(response.status, (200, 201, 202, 204, 409))
                    self.assertNotIn(b"compatibility", response.body,
                                     "the node's name")
                    self.assertNotIn(b"private-value", response.body)
                else:
                    self.assertEqual(response.status, 403)
                    self.assertEqual(response.json()["detail"],
                                     f"a portal link cannot call {route}")

    def test_a_read_only_token_changes_nothing_and_sees_no_secret(self):
        before = self.changes()
        for route in set(self.routes()) - SIGN_OUT:
            response = self.request(route, self.own, self.viewer)
            with self.subTest(route, body=response.body):
                self.assertEqual(response.status,
                                 200 if route in READS else 403)
                self.assertNotRegex(response.body, b"whs(ec|k)_|header-value")
        self.assertEqual(self.changes(), before)

    def test_another_tenants_ids_are_like_ids_that_do_not_exist(self):
        absent = {kind: re.sub("_.*", "_" + "0" * 26, value)
                  for kind, value in self.foreign.items()}
        before = self.changes()
        for route in self.routes():
            if "{" not in route or re.match("GET .*/event-type", route):
                continue
            for token, open_routes in ((self.token, READS | CHANGES),
                                       (self.viewer, READS)):
                response = self.request(route, self.foreign, token)
                with self.subTest(route, body=response.body):
                    self.assertEqual(response.status,
                                     404 if route in open_routes else 403)
                    self.assertEqual(
                        response.json()["detail"],
                        self.request(route, absent, token).json()["detail"])
        self.assertEqual(self.changes(), before)

    def test_another_tenants_ids_are_not_found_in_the_own_application(self):
        ids = self.foreign | {"app": self.tenant}
        for route in READS | CHANGES:
            if route.count("{") > 1:
                response = self.request(route, ids, self.token)
                self.assertEqual(response.status, 404, route)

    def test_browsers_may_call_exactly_the_listed_svix_routes(self):
        for route in self.routes():
            response = preflight(self.api, *re.sub("[{}]", "", route).split())
            self.assertEqual(
                ALLOW_ORIGIN in response.headers,
                "/api/" in route and route in READS | CHANGES | SIGN_OUT, route)

    def test_no_filter_reaches_another_tenant(self):
        before = self.changes()
        queries = ("", f"tenant={self.other}", "metric=backlog_age",
                   f"endpoint={self.foreign['endpoints']}",
                   f"ids={self.foreign['endpoints']}",
                   f"event={self.foreign['events']}", "include=event,attempts")
        for route in READS | CHANGES:
            for query in queries if "{" not in route else ():
                response = self.request(route, self.foreign, self.token, query)
                with self.subTest(route, query=query, body=response.body):
                    self.assertLess(response.status, 500)
                    for value in self.foreign.values():
                        self.assertNotIn(value.encode(), response.body)
        for path, body in (
                ("/v1/replays",
                 {"filter": {"endpoint": self.foreign["endpoints"]}}),
                (f"/v1/events/{self.own['events']}/replay",
                 {"endpoint_ids": [self.foreign["endpoints"]]}),
                (f"/v1/events/{self.own['events']}/match",
                 {"endpoint": self.foreign["endpoints"]})):
            response = self.api.request("POST", path, body, key=self.token)
            self.assertEqual(response.status, 404)
        self.assertEqual(self.changes(), before)

    def test_a_replay_is_no_faster_than_the_default(self):
        for path, body in (("/v1/replays", {"filter": {}}),
                           (f"/v1/events/{self.own['events']}/replay", {})):
            self.refused("POST", path, body | {"rate_per_second": 501},
                         "rate_per_second", "500")
            self.allowed("POST", path, body | {"rate_per_second": 500})

    def test_an_erasure_cannot_be_cancelled(self):
        task = self.api.call(
            "POST", f"/api/v1/app/{self.tenant}/msg/expunge-all-contents")
        self.refused("DELETE", f"/v1/operations/{task['id']}", None, "erasure")

    def test_only_operators_see_which_node_made_an_attempt(self):
        path = f"/v1/attempts/{self.own['attempts']}"
        self.assertEqual(self.api.call("GET", path)["node"], "compatibility")
        self.assertNotIn("node", self.allowed("GET", path))


if __name__ == "__main__":
    unittest.main()
