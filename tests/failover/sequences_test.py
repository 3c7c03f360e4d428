"""Which sequence numbers jump after a failover, and which stay."""
import unittest

from harness import poll
from servers import Pair
from tenant_traffic import Case, changes_seen, metric


def numbers(request):
    return request.number("Sequence"), request.number("Stream-Sequence")


class Sequences(Case):
    def test_every_node_is_down_during_the_promotion(self):
        pair = Pair(self)
        self.receiver.respond = lambda request: {
            "retried": 500, "rejected": 400}.get(request.payload["key"], 204)
        with self.node(pair.address) as (api, _):
            self.subscribe(api, "ann", retry="1h")
            paused = self.subscribe(api, "bea")["id"]
            api.call("POST", f"/v1/endpoints/{paused}/pause", {})
            self.publish(api, "bea", "held")
            for key in "retried", "rejected", "done":
                self.publish(api, "ann", key)
            self.assertTrue(poll(lambda: pair.primary.value(
                "select count(*) from postrider.any_attempt") == 3))
        pair.cut()
        with self.node(pair.address) as (api, _):
            for number in range(40):
                self.publish(api, "ann", f"lost-{number}")
            self.await_arrival("lost-39")
        before = self.requests[:]
        pair.fail_over()
        self.publish_in_sql(pair.address, "ann", "early")
        self.receiver.respond = lambda request: 204

        with self.node(pair.address) as (api, admin):
            self.assertEqual(changes_seen(admin), {"intact": 0, "lossy": 1})
            self.assertGreater(metric(
                admin, "postrider_storage_history_loss_timestamp_seconds"), 0)
            self.publish(api, "ann", "late")
            api.call("POST", f"/v1/endpoints/{paused}/resume", {})
            for key in "retried", "rejected":
                api.call("POST",
                         f"/v1/deliveries/{self.arrivals(key)[0].id}/retry", {})
            self.subscribe(api, "cai")
            self.publish(api, "cai", "newcomer")
            self.check_record(pair.standby, self.accepted[-3:])

            self.check_numbers_rise(before, [("ann", "early"), ("ann", "late")])
            early, late, held, newcomer = (
                numbers(self.await_arrival(key))
                for key in ("early", "late", "held", "newcomer"))
            self.assertEqual(late, (early[0] + 1, early[1] + 1))
            self.assertGreater(held[0], numbers(before[-1])[0])
            self.assertEqual(newcomer[1], 1)
            for key in "retried", "rejected":
                first, second = self.arrivals(key)
                self.assertEqual(numbers(first), numbers(second))
            for key in "retried", "done", "early":
                self.assert_inspection_shows(api, self.arrivals(key)[-1])

        # The jump is made once.
        with self.node(pair.address) as (api, admin):
            self.publish(api, "ann", "last")
            self.assertEqual(numbers(self.await_arrival("last"))[1],
                             late[1] + 1)
            self.assertEqual(changes_seen(admin), {"intact": 0, "lossy": 0})

    def assert_inspection_shows(self, api, request):
        for attempt in api.call(
                "GET", f"/v1/deliveries/{request.id}/attempts")["data"]:
            shown = api.call("GET", f"/v1/attempts/{attempt['id']}/request")
            headers = {name.lower(): value
                       for name, value in shown["headers"].items()}
            self.assertEqual(headers["x-postrider-sequence"],
                             request.headers["X-Postrider-Sequence"])

    def test_a_node_that_dies_with_the_primary_makes_them_jump(self):
        """Nothing shows what it sent, even with a synchronous standby."""
        pair = Pair(self, synchronous=True)
        short = ("delivery.lease=6s", "http.timeout=5s",
                 "http.connect_timeout=5s")
        with (self.node(pair.address, *short) as (a, admin),
              self.node(pair.address, *short) as (b, _)):
            self.subscribe(a, "ann")
            self.publish(a, "ann", "before")
            self.check_record(pair.primary, self.accepted)
            b.kill()
            pair.fail_over()
            self.publish(a, "ann", "after")
            self.assertGreater(numbers(self.await_arrival("after"))[1], 2)
            self.assertEqual(changes_seen(admin), {"intact": 0, "lossy": 1})


if __name__ == "__main__":
    unittest.main()
