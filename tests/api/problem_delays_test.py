"""Endpoints that are behind or blocked, and why."""
import unittest
from contextlib import closing

import psycopg2

from harness import node, poll, postrider
from postgres_server import PostgresServer
from problem_case import OK, ProblemCase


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
            blocker = poll(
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
        poll(lambda: not self.problems()["data"])

    def test_an_api_node_reports_that_nothing_delivers(self):
        self.start("node.role=api")
        endpoint = self.endpoint()
        self.send(count=2)
        self.reaches(endpoint, state="behind", cause="no_node", waiting=2)
        with node(self.db, "node.name=worker"):
            self.reaches(endpoint, **OK)
        self.assertEqual(len(self.received), 2)


if __name__ == "__main__":
    unittest.main()
