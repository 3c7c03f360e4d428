"""GET /v1/problems, and the commands and metrics that show the same."""
import json
import unittest
from contextlib import closing

import psycopg2

from harness import node, poll, sql
from problem_case import ProblemCase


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
        poll(lambda: self.problems()["totals"] == totals)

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

        poll(lambda: metrics() == {f"postrider_problems{labels} 1",
                                   f"postrider_problem_events{labels} 2"})
        token = self.api.call("POST", "/v1/tenants/acme/portal", {})["token"]
        row, = self.api.call("GET", "/v1/problems", key=token)["data"]
        self.assertIn("support", row["condition"]["remedy"])
        self.assertNotIn("support", self.condition(endpoint)["remedy"])

    def test_a_stale_list_says_so(self):
        self.start()
        poll(lambda: self.problems()["complete"])
        with closing(psycopg2.connect(self.db)) as other:
            other.cursor().execute("select pg_advisory_lock(7305452116)")
            sql(self.db, """update postrider.problem_scan set
                scanned_at = now() - interval '1 min',
                completed_at = now() - interval '1 min'""")
            self.assertFalse(self.problems()["complete"])
        poll(lambda: self.problems()["complete"])

    def test_a_status_that_changes_during_a_scan(self):
        self.start()
        endpoint = self.endpoint("/400")
        with closing(psycopg2.connect(self.db)) as other:
            run = other.cursor().execute
            run("select pg_advisory_lock(7305452116)")
            self.send()
            poll(lambda: self.get("/v1/deliveries", state="failed")["data"])
            # One scan finds the dead letter, and then waits to store it.
            run("lock postrider.problem in share mode")
            run("select pg_advisory_unlock(7305452116)")
            poll(lambda: sql(self.db, """
                select 1 from pg_stat_activity
                where datname = current_database() and wait_event_type = 'Lock'
                  and query like '%with given%'"""))
            run("""insert into postrider.endpoint_health (
                     endpoint, partition, paused)
                   select id, partition, true from postrider.endpoint
                   on conflict (endpoint) do update set paused = true""")
            other.commit()
            run("select pg_advisory_lock(7305452116)")
            self.assertEqual([(row["id"], row["condition"]["state"])
                              for row in self.problems()["data"]],
                             [(endpoint, "paused")])


if __name__ == "__main__":
    unittest.main()
