"""The lasting count of missed events, and sending or dismissing them."""

import http.server
import json
import threading
import unittest
from datetime import datetime, timedelta

from harness import poll, poll_equal, sql
from insight_case import TenantInsightCase
from missed_case import MissedHelpers


class Missed(MissedHelpers, TenantInsightCase):
    settings = ("retention.dead_letters=7d", "health.min_outage=10m")

    def metric(self, name):
        lines = self.admin.request("GET", "/metrics").body.decode().splitlines()
        return next(
            (
                float(line.split()[-1])
                for line in lines
                if line.startswith(name + " ")
            ),
            None,
        )

    def portal(self, **link):
        return self.api.call("POST", f"/v1/tenants/{self.tenant}/portal", link)[
            "token"
        ]

    def test_the_count_outlasts_the_problem_everywhere_until_they_are_sent(
        self,
    ):
        endpoint, events = self.with_losses("a", 5)
        second, _ = self.with_losses("b", 2)
        fine = self.endpoint(types=["c"])
        for one in endpoint, second:
            self.act(one, "enable")
        self.expect_missed(endpoint, 5)
        self.expect_missed(second, 2)

        totals = {
            "events": 7,
            "more": False,
            "endpoints": 2,
            "sources": 0,
            "retrying": 0,
        }
        problems = self.get("/v1/problems", by=self.tenant)
        self.assertEqual((problems["data"], problems["missed"]), ([], totals))
        self.assertEqual(
            self.get("/v1/overview", by=self.tenant)["missed"], totals
        )
        self.assertEqual(
            self.get("/v1/tenants/{id}", self.tenant)["condition"],
            {"state": "ok", "problems": 0, "affected": 0, "missed": 7},
        )
        page = self.get("/v1/missed", by=self.tenant, limit=1)
        (row,) = page["data"]
        self.assertEqual(
            (page["totals"], row["id"], row["tenant_name"]),
            (totals, endpoint, "Acme"),
        )
        since, until = (
            datetime.fromisoformat(row["condition"][name])
            for name in ("missed_since", "missed_kept_until")
        )
        self.assertEqual(row["condition"]["state"], "ok")
        first = self.get("/v1/events/{id}", events[0])["accepted_at"]
        self.assertEqual(since, datetime.fromisoformat(first))
        failed = self.attempts(endpoint=endpoint)[0]["started_at"]
        self.assertAlmostEqual(
            until - datetime.fromisoformat(failed),
            timedelta(days=7),
            delta=timedelta(minutes=1),
        )
        self.assertEqual(
            [
                row["id"]
                for row in self.get(
                    "/v1/missed", by=self.tenant, cursor=page["next_cursor"]
                )["data"]
            ],
            [second],
        )
        self.assertEqual(self.get("/v1/missed", by=self.other)["data"], [])
        for value, expected in ("true", [second, endpoint]), ("false", [fine]):
            self.assertEqual(
                [
                    row["id"]
                    for row in self.get(
                        "/v1/endpoints", by=self.tenant, missed=value
                    )["data"]
                ],
                expected,
            )
        poll_equal(
            lambda: (
                self.metric('postrider_missed_events{kind="endpoint"}'),
                self.metric("postrider_missed_endpoints"),
            ),
            (7, 2),
        )
        self.assertEqual(
            self.cli(
                "missed", "list", "--plain", "--tenant", self.tenant
            ).split("\t")[:5],
            [endpoint, self.tenant, "Acme", "ok", "5"],
        )

        self.put_off_routine_checks()
        self.assertEqual(
            self.post("/v1/missed/recover", 202, self.portal(), all=True),
            {"endpoints": 2, "events": 7, "disabled": 0},
        )
        self.expect_missed(endpoint, 0)
        self.expect_missed(second, 0)
        poll_equal(
            lambda: (self.arrived("a"), self.arrived("b")),
            ([0, 1, 2, 3, 4], [0, 1]),
        )
        self.assertEqual(self.get("/v1/missed", by=self.tenant)["data"], [])

    def test_every_other_way_of_dealing_with_one_lowers_the_count(self):
        def retry(_, event):
            self.api.call("POST", self.api.only_delivery(event) + "/retry", {})

        ways = {
            "retry": (retry, 1),
            "replay": (
                lambda _, event: self.api.call(
                    "POST", f"/v1/events/{event}/replay", {}
                ),
                1,
            ),
            "letters": (
                lambda endpoint, _: self.cli(
                    "dead-letters",
                    "retry",
                    "--endpoint",
                    endpoint,
                    "--yes",
                    "--expect",
                    "2",
                ),
                0,
            ),
            "purge": (
                lambda endpoint, _: self.cli(
                    "dead-letters",
                    "purge",
                    "--endpoint",
                    endpoint,
                    "--yes",
                    "--expect",
                    "2",
                ),
                0,
            ),
            # It has all of the tenant's endpoints counted, so it comes last.
            "erase": (
                lambda _, event: self.api.call(
                    "DELETE", f"/v1/events/{event}/payload"
                ),
                1,
            ),
        }
        lost = {name: self.with_losses(name, 2) for name in ways}
        for endpoint, _ in lost.values():
            self.act(endpoint, "enable")
            self.expect_missed(endpoint, 2)
        self.put_off_routine_checks()
        for name, (act, left) in ways.items():
            with self.subTest(name):
                endpoint, events = lost[name]
                act(endpoint, events[0])
                self.expect_missed(endpoint, left)
        self.api.call("DELETE", f"/v1/endpoints/{lost['retry'][0]}")
        self.assertEqual(
            self.get("/v1/overview", by=self.tenant)["missed"]["events"], 2
        )

    def test_dismissed_events_are_neither_counted_nor_sent(self):
        endpoint, events = self.with_losses("a", 3)
        self.expect_missed(endpoint, 3)
        seen = self.get("/v1/missed", by=self.tenant)["data"][0]["counted_at"]
        self.lose("a", [3])
        self.expect_missed(endpoint, 4)
        self.post(
            "/v1/missed/dismiss", key=self.portal(), all=True, before=seen
        )
        self.expect_missed(endpoint, 1)
        self.assertEqual(
            json.loads(
                self.cli("missed", "dismiss", endpoint, "--yes", "--json")
            ),
            {"endpoints": 1},
        )
        self.assertEqual(self.missed(endpoint), 0)
        poll(lambda: not self.get("/v1/problems", by=self.tenant)["data"])
        self.lose("a", [4])
        self.expect_missed(endpoint, 1)
        # One that is retried by hand and fails again is missed again.
        self.statuses["/a"] = 400
        self.api.call("POST", self.api.only_delivery(events[0]) + "/retry", {})
        self.expect_missed(endpoint, 2)
        self.statuses["/a"] = 204
        self.received.clear()
        self.cli("endpoints", "recover", endpoint, "--yes", "--expect", "2")
        poll(lambda: 4 in self.arrived("a"))
        self.assertEqual(self.arrived("a"), [0, 4])
        self.assertEqual(
            [
                row["object"]
                for row in self.get(
                    "/v1/audit-log",
                    tenant=self.tenant,
                    action="missed.dismissed",
                )["data"]
            ],
            [endpoint, self.tenant],
        )

    def test_more_endpoints_than_operations_may_run(self):
        endpoints = [self.endpoint("/a", types=["a"]) for _ in range(12)]
        disabled = self.endpoint("/off", types=["a"])
        foreign, _ = self.with_losses("b", 1, self.other)
        self.act(disabled, "disable")
        self.statuses["/a"] = 400
        self.send(type="a", payload=1)
        poll_equal(
            lambda: self.get("/v1/missed", by=self.tenant)["totals"]["events"],
            13,
        )
        self.statuses["/a"] = 204
        self.received.clear()
        self.assertEqual(
            json.loads(
                self.cli(
                    "missed",
                    "recover",
                    "--tenant",
                    self.tenant,
                    "--yes",
                    "--expect",
                    "13",
                    "--json",
                )
            ),
            {"endpoints": 12, "events": 12, "disabled": 1},
        )
        for endpoint in endpoints:
            self.expect_missed(endpoint, 0)
        poll_equal(lambda: self.arrived("a"), [1] * 12)
        self.assertEqual((self.missed(disabled), self.missed(foreign)), (1, 1))

    def test_waiting_retries_are_counted_until_they_succeed(self):
        self.statuses["/a"] = 500
        endpoint = self.endpoint(
            "/a", retry="1h", ordering="strict", gap_timeout_seconds=0
        )
        event = self.send()
        self.send()
        self.expect_missed(endpoint, 1)
        self.assertNotIn(
            "missed_since",
            self.get("/v1/endpoints/{id}", endpoint)["condition"],
        )
        page = self.get("/v1/missed", by=self.tenant)
        self.assertEqual(
            (page["totals"]["retrying"], page["data"][0]["retrying"]), (1, 1)
        )
        self.post("/v1/missed/dismiss", endpoint_ids=[endpoint])
        self.assertEqual(self.missed(endpoint), 1)
        self.statuses["/a"] = 204
        self.api.call("POST", self.api.only_delivery(event) + "/retry", {})
        self.expect_missed(endpoint, 0)

    def test_a_retry_that_ends_before_it_is_a_problem_stops_counting(self):
        self.statuses["/a"] = 500
        endpoint = self.endpoint("/a", retry="1h")
        event = self.send()
        self.attempts(endpoint=endpoint)
        self.statuses["/a"] = 204
        self.send()
        self.attempts(2, endpoint=endpoint)

        def count_again():
            sql(
                self.db,
                """
                insert into postrider.missed_change
                select id, now(), now() from postrider.endpoint
                where tenant = %s""",
                self.tenant,
            )

        count_again()
        self.expect_missed(endpoint, 1)
        # The count has long been the same, and is confirmed once more.
        ((aged_at,),) = sql(
            self.db,
            """
            update postrider.missed set changed_at = now() - interval '1 day'
            where tenant = %s returning clock_timestamp()""",
            self.tenant,
        )
        count_again()
        poll(
            lambda: sql(
                self.db,
                """
                select 1 from postrider.missed
                where tenant = %s and counted_at > %s""",
                self.tenant,
                aged_at,
            )
        )
        self.api.call("POST", self.api.only_delivery(event) + "/cancel", {})
        self.expect_missed(endpoint, 0)

    def test_a_recovery_ends_a_long_retry_after(self):
        seen = []

        class Maintenance(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                seen.append(
                    self.rfile.read(int(self.headers["Content-Length"]))
                )
                self.send_response_only(204 if len(seen) > 1 else 503)
                self.send_header("Retry-After", "3600")
                self.end_headers()

        server = self.enterContext(
            http.server.HTTPServer(("127.0.0.1", 0), Maintenance)
        )
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        endpoint = self.endpoint(url=f"http://127.0.0.1:{server.server_port}/")
        for number in range(4):
            self.send(payload=number)
        poll(
            lambda: (
                "retry_after_until"
                in self.get("/v1/endpoints/{id}/missed", endpoint)
            )
        )
        self.assertEqual(len(seen), 1)
        self.cli("endpoints", "recover", endpoint, "--yes")
        poll_equal(lambda: sorted(seen), [b"0", b"0", b"1", b"2", b"3"])

    def test_selections_that_are_refused(self):
        own, foreign = self.endpoint(), self.endpoint(tenant=self.other)
        portal = self.portal()
        for route in "/v1/missed/recover", "/v1/missed/dismiss":
            for status, cause, key, body in (
                (422, "must be true unless", "", {}),
                (422, "must be true unless", "", {"all": False}),
                (422, "at least one id", "", {"endpoint_ids": []}),
                (422, "at most 1000", "", {"endpoint_ids": [own] * 1001}),
                (422, "such as ep_", "", {"endpoint_ids": ["x"]}),
                (422, "such as grp_", "", {"group": "x'"}),
                (422, "source_ids", "", {"source_ids": ["x"]}),
                (404, foreign, portal, {"endpoint_ids": [own, foreign]}),
                (404, own, "", {"endpoint_ids": [own], "tenant": self.other}),
                (404, "tenant Acme", "", {"tenant": "Acme"}),
                (403, "valid for tenant", portal, {"tenant": self.other}),
                (403, "read-only", self.portal(read_only=True), {"all": True}),
                (403, "manage", self.keys[self.tenant], {"all": True}),
            ):
                with self.subTest(route=route, cause=cause):
                    self.assertIn(
                        cause, json.dumps(self.post(route, status, key, **body))
                    )
        self.post("/v1/problems/acknowledge", 403, portal, all=True)
        self.post("/v1/problems/acknowledge", 404, source_ids=["typo"])


if __name__ == "__main__":
    unittest.main()
