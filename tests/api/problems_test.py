"""The condition of endpoints, compared with what their receivers saw."""
import json
import unittest
from contextlib import closing

import psycopg2

from harness import node, postrider, sql
from insight_case import InsightCase
from postgres_server import PostgresServer

OK = {"state": "ok", "affected": 0}


class ProblemCase(InsightCase):
    def condition(self, endpoint):
        return self.get("/v1/endpoints/{id}", endpoint)["condition"]

    def reaches(self, endpoint, **expected):
        """Waits for a condition with these fields, and returns it."""
        seen = {}

        def matches():
            seen.clear()
            seen.update(self.condition(endpoint))
            return expected.items() <= seen.items()

        try:
            self.wait(matches)
        except AssertionError:
            self.fail(f"expected {expected}, but the condition is {seen}")
        return dict(seen)

    def problems(self, **query):
        return self.get("/v1/problems", **query)

    def own(self, name, status=204, **fields):
        """An endpoint with a path and an event type of its own."""
        self.statuses[f"/{name}"] = status
        return self.endpoint(f"/{name}", types=[name], **fields)

    def requests(self, name):
        return [one for one in self.received if one.path == f"/{name}"]


class Failures(ProblemCase):
    def test_failures_are_reported_until_the_receiver_recovers(self):
        self.start("node.name=a")
        self.enterContext(node(self.db, "node.name=b"))
        fine = self.own("fine")
        rejecting = self.own("rejecting", 400)
        dead = self.own("dead", 503, retry="1h")
        poisoned = self.own("poisoned", 500, retry="4s 1h")
        for name, count in ("fine", 3), ("rejecting", 38), ("dead", 2), \
                ("poisoned", 1):
            self.send(type=name, count=count)
        self.wait(lambda: self.requests("poisoned"))
        self.statuses["/poisoned"] = 204
        self.send(type="poisoned")
        self.wait(lambda: len(self.requests("poisoned")) >= 2)
        self.statuses["/poisoned"] = 500

        found = self.reaches(rejecting, state="failing", cause="dead_letters",
                             lost=38, waiting=0, action="recover", more=False)
        self.assertEqual(len(self.requests("rejecting")), found["affected"])
        self.assertIn("HTTP 400", found["message"])
        self.reaches(dead, state="failing", cause="errors", waiting=2, lost=0)
        for endpoint in rejecting, dead:
            health = self.get("/v1/endpoints/{id}/health", endpoint)
            self.assertEqual((health["state"], health["condition"]["state"]),
                             ("healthy", "failing"))
        # The receiver has accepted the event after it, so it is not failing.
        self.reaches(poisoned, state="behind", cause="backoff", affected=1)
        self.assertEqual(len(self.requests("poisoned")), 3)
        # Longer than a loss is shown by itself.
        self.assertEqual(self.condition(rejecting), found)
        self.assertEqual(self.condition(fine), OK)
        listed = self.problems()
        self.assertEqual([row["id"] for row in listed["data"]],
                         [rejecting, dead, poisoned])
        self.assertEqual(listed["totals"], {
            "behind": 1, "blocked": 0, "failing": 2, "paused": 0,
            "disabled": 0, "affected": 41})

        self.statuses.clear()
        self.send(type="rejecting")
        for endpoint in dead, poisoned:
            self.act(endpoint, "recover")
        self.wait(lambda: not self.problems()["data"])
        self.assertEqual(
            self.get("/v1/endpoints/{id}/missed", rejecting)["count"], 38)
        quick = self.get("/v1/endpoints/{id}/missed", rejecting, examine=30)
        self.assertEqual((quick["count"], quick["more"]), (30, True))

    def test_losses_between_successes_and_expiry(self):
        self.start()
        mixed = self.own("mixed", 422)
        slow = self.own("slow", rate=0.001, retry="1ms attempts=2 max_age=2s")
        self.send(type="slow", count=11)
        self.send(type="mixed")
        self.attempts(endpoint=mixed)
        del self.statuses["/mixed"]
        self.send(type="mixed")
        self.reaches(mixed, state="failing", cause="dead_letters", lost=1)
        found = self.reaches(slow, state="failing", cause="expired", lost=10)
        self.assertEqual(len(self.requests("slow")), 1)
        self.assertNotIn("receiver", found["message"])
        self.wait(lambda: self.get("/v1/endpoints/{id}/stats", slow)[
            "deliveries"] == {"succeeded": 1, "failed": 10, "cancelled": 0,
                              "expired": 10})
        self.wait(lambda: not self.problems()["data"])

    def test_an_open_circuit_and_automatic_disabling(self):
        self.start("health.min_outage=1s")
        gone = self.own("gone", 410)
        self.send(type="gone")
        opened = self.reaches(gone, state="failing", cause="circuit_open")
        self.assertIn("HTTP 410", opened["message"])
        self.api.process.terminate()
        self.api.process.wait()
        sql(self.db, """update postrider.endpoint_health set retire_at = now(),
            suspended_since = now() - interval '1 year'""")
        self.start()
        self.reaches(gone, state="disabled", cause="max_suspended")
        self.send(type="gone", count=25)
        self.reaches(gone, lost=25, action="enable")
        self.assertEqual(self.api.call(
            "POST", f"/v1/endpoints/{gone}/enable")["condition"], OK)
        self.assertEqual(self.problems()["data"], [])


class Delays(ProblemCase):
    def test_each_delay_has_its_cause(self):
        # Its open transaction would delay the endpoints of other tests.
        self.db = self.enterContext(PostgresServer()).url
        postrider("migrate", "up", db=self.db)
        self.start()
        limited = self.own("limited", rate=0.01)
        ordered = self.own("ordered", commit_order=True)
        strict = self.own("strict", 500, ordering="strict", retry="1h",
                          gap_timeout_seconds=0, rate=1)
        self.send(type="limited", count=4)
        self.send(type="strict", count=40)
        with closing(psycopg2.connect(self.db)) as other:
            other.cursor().execute(
                "select postrider.publish('acme', 'ordered', '1')")
            self.send(type="ordered")
            blocker = self.wait(
                lambda: self.requests("strict"))[0].headers["webhook-id"]
            self.reaches(strict, state="blocked", cause="failed_delivery",
                         blocked_by=blocker, waiting=40, action="unblock")
            self.statuses.clear()
            self.api.call("POST", f"/v1/deliveries/{blocker}/cancel")
            self.reaches(ordered, state="blocked", cause="open_transaction")
            self.assertEqual(self.requests("ordered"), [])
        self.reaches(limited, state="behind", cause="rate", waiting=3,
                     action="change_settings")
        self.assertNotIn("blocked_by", self.reaches(strict, state="behind"))
        self.assertNotIn("blocked_by",
                         self.get("/v1/endpoints/{id}/health", strict))
        for endpoint in limited, strict:
            self.api.call("PATCH", f"/v1/endpoints/{endpoint}", {"rate": None})
        self.wait(lambda: not self.problems()["data"])

    def test_an_api_node_reports_that_nothing_delivers(self):
        self.start("node.role=api")
        endpoint = self.endpoint()
        self.send(count=2)
        self.reaches(endpoint, state="behind", cause="no_node", waiting=2)
        with node(self.db, "node.name=worker"):
            self.reaches(endpoint, **OK)
        self.assertEqual(len(self.received), 2)


class Lists(ProblemCase):
    def test_worst_first_by_tenant_and_in_pages(self):
        self.start("health.min_outage=10m")
        paused, disabled, deleted, fine = (self.endpoint() for _ in range(4))
        failing = [self.endpoint("/400", "other") for _ in range(11)]
        blocked = self.endpoint("/503", ordering="strict", retry="1h",
                                gap_timeout_seconds=0)
        for endpoint, action, state in (
                (paused, "pause", "paused"), (deleted, "pause", "paused"),
                (disabled, "disable", "disabled")):
            self.assertEqual(self.api.call(
                "POST", f"/v1/endpoints/{endpoint}/{action}",
            )["condition"]["state"], state)
        self.api.call("DELETE", f"/v1/endpoints/{deleted}")
        self.assertEqual(len(self.problems()["data"]), 2)
        self.send(count=3)
        self.send("other")
        totals = {"behind": 0, "blocked": 1, "failing": 11, "paused": 1,
                  "disabled": 1, "affected": 20}
        self.wait(lambda: self.problems()["totals"] == totals)

        ids, query = [], {"limit": 4}
        while query.get("cursor", True):
            page = self.problems(**query)
            ids += [row["id"] for row in page["data"]]
            query["cursor"] = page["next_cursor"]
        self.assertEqual((ids[0], ids[-2:]), (blocked, [disabled, paused]))
        self.assertCountEqual(ids[1:-2], failing)
        self.assertTrue(page["complete"])
        self.assertEqual(self.problems(state="paused")["totals"], totals)
        self.assertEqual(self.problems(kind="source")["data"], [])
        own = self.problems(by="acme")
        self.assertEqual([row["id"] for row in own["data"]],
                         [blocked, disabled, paused])
        self.assertEqual(own["totals"], totals | {"failing": 0, "affected": 9})
        self.assertEqual([row["id"] for row in self.get("/v1/overview")[
            "problems"]], ids[:4] + ids[-2:])
        for state, expected in ("ok", [fine]), ("failing", failing[::-1]):
            self.assertEqual([row["id"] for row in self.get(
                "/v1/endpoints", condition=state)["data"]], expected)

        self.refused(403, "acme", "/v1/problems", "acme", tenant="other")
        self.refused(400, "failing", "/v1/problems", state="faling")
        self.refused(400, "only problems", "/v1/problems", state="ok")
        self.refused(400, "endpoint or source", "/v1/problems", kind="x")
        self.assertIn("blocks a strict stream", self.cli("problems"))
        self.assertIn(blocked, self.cli("overview"))
        shown = json.loads(self.cli("problems", "--state", "paused", "--json"))
        self.assertEqual(([row["id"] for row in shown["data"]],
                          shown["totals"]), ([paused], totals))
        # A fetched endpoint can be sent back.
        self.api.call("PATCH", f"/v1/endpoints/{paused}",
                      self.get("/v1/endpoints/{id}", paused))

    def test_metrics_and_the_portal(self):
        self.start("node.role=api")
        endpoint = self.endpoint()
        self.act(endpoint, "disable")
        self.send(count=2)
        _, admin = self.enterContext(node(self.db, "node.name=worker"))
        labels = '{kind="endpoint",state="disabled",cause="operator"}'

        def metrics():
            lines = admin.request("GET", "/metrics").body.decode().splitlines()
            return {line for line in lines
                    if line.startswith(("postrider_problems",
                                        "postrider_problem_events"))
                    and not line.endswith(" 0")}

        self.wait(lambda: metrics() == {f"postrider_problems{labels} 1",
                                        f"postrider_problem_events{labels} 2"})
        token = self.api.call("POST", "/v1/tenants/acme/portal", {})["token"]
        row, = self.api.call("GET", "/v1/problems", key=token)["data"]
        self.assertIn("support", row["condition"]["remedy"])
        self.assertNotIn("support", self.condition(endpoint)["remedy"])

    def test_a_stale_list_says_so(self):
        self.start()
        self.wait(lambda: self.problems()["complete"])
        with closing(psycopg2.connect(self.db)) as other:
            other.cursor().execute("select pg_advisory_lock(7305452116)")
            sql(self.db, """update postrider.problem_scan set
                scanned_at = now() - interval '1 min',
                completed_at = now() - interval '1 min'""")
            self.assertFalse(self.problems()["complete"])
        self.wait(lambda: self.problems()["complete"])


if __name__ == "__main__":
    unittest.main()
