"""Failing endpoints, compared with what their receivers saw."""
import unittest

from harness import node, poll, sql
from problem_case import OK, ProblemCase


class Failures(ProblemCase):
    def test_failures_are_reported_until_the_receiver_recovers(self):
        self.start("node.name=a")
        self.enterContext(node(self.db, "node.name=b"))
        fine = self.own("fine")
        rejecting = self.own("rejecting", 400)
        dead = self.own("dead", 503, retry="1h")
        poisoned = self.own("poisoned", 500, retry="1h 1h")
        for name, count in ("fine", 3), ("rejecting", 38), ("dead", 2), \
                ("poisoned", 1):
            self.send(type=name, count=count)
        first, = self.attempts(endpoint=poisoned)
        self.statuses["/poisoned"] = 204
        self.send(type="poisoned")
        self.attempts(2, endpoint=poisoned)
        self.statuses["/poisoned"] = 500
        self.api.call("POST", f"/v1/deliveries/{first['delivery']}/retry")

        found = self.reaches(rejecting, state="failing", cause="dead_letters",
                             lost=38, waiting=0, action="recover", more=False,
                             missed=38)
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
        poll(lambda: not self.problems()["data"])
        self.assertEqual(
            self.get("/v1/endpoints/{id}/missed", rejecting)["count"], 38)
        quick = self.get("/v1/endpoints/{id}/missed", rejecting, examine=30)
        self.assertEqual((quick["count"], quick["more"]), (30, True))

    def test_the_success_of_an_old_delivery_ends_a_streak(self):
        self.start()
        endpoint = self.own("a", 500, retry="1h")
        self.send(type="a")
        self.attempts(endpoint=endpoint)
        old = self.requests("a")[0].headers["webhook-id"]
        self.statuses["/a"] = 204
        for count in range(2, 27):
            self.send(type="a")
            poll(lambda: sql(self.db, "select count(*) from "
                             "postrider.attempt") == [(count,)])
        self.statuses["/a"] = 400
        self.send(type="a")
        self.reaches(endpoint, state="failing", cause="dead_letters")
        self.statuses["/a"] = 204
        self.api.call("POST", f"/v1/deliveries/{old}/retry")
        self.reaches(endpoint, **OK)

    def test_losses_between_successes_and_expiry(self):
        self.start()
        mixed = self.own("mixed", 422)
        slow = self.own("slow", rate=0.001)
        self.send(type="slow")
        self.attempts(endpoint=slow)
        self.api.call("PATCH", f"/v1/endpoints/{slow}",
                      {"retry": "1ms attempts=2 max_age=2s"})
        self.send(type="slow", count=10)
        self.send(type="mixed")
        self.attempts(endpoint=mixed)
        del self.statuses["/mixed"]
        self.send(type="mixed")
        self.reaches(mixed, state="failing", cause="dead_letters", lost=1)
        found = self.reaches(slow, state="failing", cause="expired", lost=10)
        self.assertEqual(len(self.requests("slow")), 1)
        self.assertNotIn("receiver", found["message"])
        poll(lambda: self.get("/v1/endpoints/{id}/stats", slow)[
            "deliveries"] == {"succeeded": 1, "failed": 10, "cancelled": 0,
                              "expired": 10})
        poll(lambda: not self.problems()["data"])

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
        self.reaches(gone, missed=26)
        enabled = self.api.call("POST", f"/v1/endpoints/{gone}/enable")
        self.assertLessEqual((OK | {"missed": 26}).items(),
                             enabled["condition"].items())
        self.assertEqual(self.problems()["data"], [])


if __name__ == "__main__":
    unittest.main()
