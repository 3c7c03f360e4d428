"""expires_at ends a delivery in whatever state it waits."""
import threading
import time
import unittest

from empty_queue_case import own_database
from harness import TIMEOUT, sql
from schedule_case import ScheduleCase


class Expiry(ScheduleCase):
    def setUp(self):
        self.gate = threading.Event()
        super().setUp()
        self.addCleanup(self.gate.set)

    def respond(self, request):
        if request.number == 100:
            self.gate.wait(TIMEOUT)
        return 500 if request.number == 500 else 204

    def test_queued(self):
        self.endpoint()
        self.send(100)
        self.wait(self.numbers)
        late, fresh = self.schedule(1, None, 0.5), self.schedule(2, None, 60)
        time.sleep(0.6)
        self.gate.set()
        self.reach("failed expired", late)
        self.reach("succeeded", fresh)
        self.assertEqual(self.numbers(), [100, 2])

    def test_held_behind_a_long_backlog(self):
        self.post(self.endpoint() + "/pause")
        self.send(*range(1000, 7000))
        self.reach("failed expired", self.schedule(1, 0.2, 1))
        self.assertEqual(self.count(), 6000)

    def test_retrying_and_blocked(self):
        self.endpoint(ordering="strict", retry="1h")
        self.reach("failed expired", self.schedule(500, None, 60))
        blocker = self.schedule(500)
        self.reach("retrying", blocker)
        blocked = self.schedule(1, None, 1.5)
        self.send(2)
        self.reach("failed expired", blocked)
        self.post(blocker + "/cancel")
        self.wait(lambda: self.numbers() == [500, 500, 2])

    @own_database
    def test_while_no_node_runs_and_then_by_hand(self):
        self.endpoint()
        delivery = self.schedule(1, 3600, 7200)
        self.running.close()
        sql(self.db, "update postrider.event set expires_at = now()")
        self.fall_due()
        self.restart()
        self.reach("failed expired", delivery)
        self.assertEqual(self.numbers(), [])
        self.post(delivery + "/retry")
        self.reach("succeeded", delivery)

    def test_a_retry_or_replay_before_the_expiry_is_bound_by_it(self):
        endpoint = self.endpoint()
        self.post(endpoint + "/pause")
        delivery = self.schedule(1, None, 60)
        self.post(delivery + "/cancel")
        self.post(delivery + "/retry")
        self.post(f"/v1/events/{self.get(delivery)['event']}/replay")
        self.wait(lambda: self.count() == 2)
        self.assertEqual(self.count(
            "expires and deadline = (select expires_at from postrider.event "
            f"where tenant = '{self.tenant}')"), 2)


if __name__ == "__main__":
    unittest.main()
