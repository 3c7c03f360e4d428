"""A scheduled delivery from publishing to its end, through the API."""
import json
import subprocess
import time
import unittest
from datetime import datetime

from empty_queue_case import own_database
from harness import API_KEY, BINARY, environment, sql
from schedule_case import ScheduleCase

HOUR = 3600


class Schedule(ScheduleCase):
    failing = False

    def respond(self, request):
        return 500 if self.failing else 204

    def view(self):
        return sql(self.db, "select '/v1/deliveries/' || delivery_id, state "
                            "from postrider.delivery_status")

    @own_database
    def test_it_is_sent_on_time_under_the_id_it_was_given(self):
        endpoint = self.endpoint().rsplit("/", 1)[1]
        body = self.body(1, HOUR, id="k")
        self.post("/v1/events", body)
        repeat = self.post("/v1/events", self.body(1, 0, id="k"))
        self.assertTrue(repeat["duplicate"])
        for query in ("state=scheduled", f"tenant={self.tenant}", "type=a",
                      f"endpoint={endpoint}&state=scheduled"):
            found, = self.listed(query)
            self.assertEqual(found["state"], "scheduled")
        for query in "state=queued", "state=succeeded", "attempt_gte=1":
            self.assertEqual(self.listed(query), [])
        event = self.get(f"/v1/events/{found['event']}")
        self.assertEqual(found["due_at"], event["deliver_at"])
        self.assertEqual(datetime.fromisoformat(found["due_at"]),
                         datetime.fromisoformat(body["deliver_at"]))
        delivery = f"/v1/deliveries/{found['id']}"
        self.assertEqual(self.view(), [(delivery, "scheduled")])

        self.restart()
        began = time.monotonic()
        self.fall_due(1.5)
        waited = self.post("/v1/events?wait=55s", body)
        self.assertEqual(waited["outcome"], "succeeded")
        request, = self.requests
        self.assertGreater(request.at - began, 1.49)
        self.assertLess(time.monotonic() - began, 45)  # before the wait ends
        attempt, = self.get(delivery + "/attempts")["data"]
        self.assertEqual({request.id, attempt["delivery"],
                          waited["outcomes"][0]["id"]}, {found["id"]})
        self.assertEqual(self.view(), [(delivery, "succeeded")])

    def test_its_id_lasts_through_retries_and_a_cancellation(self):
        self.endpoint(retry="1h")
        self.failing = True
        delivery = self.schedule(1, 0.3)
        self.reach("retrying", delivery)
        self.post(delivery + "/cancel")
        self.reach("cancelled withdrawn", delivery)
        self.failing = False
        self.post(delivery + "/retry")
        self.reach("succeeded", delivery)
        self.assertEqual([f"/v1/deliveries/{r.id}" for r in self.requests],
                         [delivery] * 2)

    @own_database
    def test_nothing_sends_it_early(self):
        endpoint = self.endpoint()
        self.post(endpoint + "/pause")
        waiting, cancelled = self.schedule(1, HOUR), self.schedule(2, HOUR)
        self.post(endpoint + "/resume")
        self.assertEqual(self.api.request(
            "POST", cancelled + "/cancel").status, 200)
        self.assertEqual(self.standing(cancelled), "cancelled withdrawn")
        event = self.get(waiting)["event"]
        for path in (waiting + "/retry", cancelled + "/retry",
                     cancelled + "/reset", f"/v1/events/{event}/replay"):
            self.assertEqual(self.refusal(path), (409, "not_due"), path)
        self.post("/v1/dead-letters/retry",
                  {"reason": "withdrawn", "expect_count": 1})
        for status in "any", "missing", "cancelled":
            operation = self.post("/v1/replays", {"filter": {"status": status}})
            self.wait(lambda o=operation: self.get(
                f"/v1/operations/{o['id']}")["state"] == "done")
        self.assertEqual(self.post("/v1/events?wait=100ms", self.body(
            3, HOUR))["outcome"], "pending")
        self.reach("succeeded", self.schedule(4, -HOUR))
        self.assertEqual((self.numbers(), self.count()), ([4], 0))

    @own_database
    def test_the_endpoint_is_judged_at_the_due_time(self):
        names = "paused", "disabled", "enabled", "deleted", "erased"
        paths = {name: self.endpoint(name) for name in names}
        self.post(paths["enabled"] + "/disable")
        deliveries = [self.schedule(n, HOUR, name=name)
                      for n, name in enumerate(names)]
        self.assertEqual({self.standing(d) for d in deliveries}, {"scheduled"})
        self.assertEqual(sql(self.db, "table postrider.uncounted_outcome"), [])
        self.post(paths["paused"] + "/pause")
        self.post(paths["disabled"] + "/disable")
        self.post(paths["enabled"] + "/enable")
        self.api.call("DELETE", paths["deleted"])
        event = self.get(deliveries[4])["event"]
        self.api.call("DELETE", f"/v1/events/{event}/payload")
        self.assertEqual(self.standing(deliveries[3]),
                         "cancelled endpoint_deleted")
        self.assertEqual(self.standing(deliveries[4]),
                         "cancelled payload_erased")
        self.fall_due()
        self.reach("held", deliveries[0])
        self.reach("cancelled endpoint_disabled", deliveries[1])
        self.reach("succeeded", deliveries[2])
        self.post(paths["paused"] + "/resume")
        self.reach("succeeded", deliveries[0])
        self.assertEqual(self.numbers(), [2, 0])
        self.schedule(5, HOUR, name="enabled")
        self.api.call("DELETE", f"/v1/tenants/{self.tenant}?endpoints=delete")
        self.assertEqual(sql(self.db, "table postrider.scheduled_delivery"), [])

    def test_every_way_of_publishing(self):
        self.endpoint()
        due, end = (self.after(s).isoformat() for s in (HOUR, 2 * HOUR))
        self.post("/v1/events/batch", [self.body(1), self.body(2, HOUR)])
        self.post("/v1/events", {
            "specversion": "1.0", "id": "1", "source": "s", "type": "a",
            "tenant": self.tenant, "data": {}, "deliverat": due,
            "expiresat": end})
        message = self.post(f"/api/v1/app/{self.tenant}/msg", {
            "eventType": "a", "payload": {}, "deliverAt": due,
            "channels": ["eu", "a:1+2"]})
        self.assertEqual(self.get(f"/v1/events/{message['id']}")["headers"],
                         {"svix-channels": "eu,a:1+2"})
        sent = json.loads(subprocess.check_output(
            [BINARY, "send", "a", f"--tenant={self.tenant}", "--deliver-at=1h",
             f"--expires-at={end}", "--json", f"--token-file={API_KEY}",
             f"--url=http://127.0.0.1:{self.api.port}"], env=environment()))
        self.assertIn("expires_at", self.get(f"/v1/events/{sent['id']}"))
        self.wait(lambda: self.numbers() == [1])
        self.assertEqual(len(self.listed("state=scheduled")), 4)

    @own_database
    def test_bad_times_and_older_nodes_are_refused(self):
        for body, field in (
                (self.body(1, 731 * 24 * HOUR), "deliver_at"),
                (self.body(1, deliver_at="infinity"), "deliver_at"),
                (self.body(1, expires_at="9999-01-01"), "expires_at"),
                (self.body(1, 20, 10), "expires_at")):
            response = self.api.request("POST", "/v1/events", body)
            self.assertEqual(response.status, 422)
            self.assertEqual(response.json()["errors"][0]["pointer"],
                             f"/{field}")
        for channels in ["a,b"], [""], list("abcdef"):
            self.assertEqual(self.refusal(f"/api/v1/app/{self.tenant}/msg", {
                "eventType": "a", "payload": {}, "channels": channels})[0], 422)
        sql(self.db, """insert into postrider.node (id, name, migrations, role)
                        values (gen_random_uuid(), 'old', 65, 'api')""")
        self.assertEqual(self.refusal("/v1/events", self.body(1, HOUR)),
                         (409, "upgrade_in_progress"))
        mixed = self.post("/v1/events/batch",
                          [self.body(1, HOUR), self.body(2)])
        self.assertEqual(mixed["rejected"], 1)
        self.assertEqual(len(self.get("/v1/events")["data"]), 1)


if __name__ == "__main__":
    unittest.main()
