"""When batches are sent, with upper bounds on the time."""
import time
import unittest

from batch_case import BatchCase

NEVER_MS = 60_000


class Timing(BatchCase):
    def test_every_ordering_gets_full_batches(self):
        for ordering, key in (("fifo", "endpoint"), ("strict", "endpoint"),
                              ("none", "endpoint"), ("fifo", "json:/n")):
            with self.subTest(ordering=ordering, key=key):
                self.setUp()
                self.create(100, 20_000, ordering=ordering, ordering_key=key)
                began = time.monotonic()
                self.publish(600)
                self.finish()
                self.assertLess(time.monotonic() - began, 15)
                self.assertEqual(self.sizes(), [100] * 6)
                self.assertEqual(self.attempts(), {(0, 204): 600})
                if ordering != "none" and key == "endpoint":
                    self.assertEqual(self.accepted(), list(range(600)))

    def test_a_partial_batch_waits_for_max_wait(self):
        self.create(100, 1500)
        began = time.monotonic()
        self.publish(3)
        time.sleep(0.3)
        self.publish(2, start=3)
        self.finish()
        self.assertEqual(self.sizes(), [5])
        self.assertTrue(1.5 <= self.batches[0].at - began < 5)

    def test_rate_counts_requests(self):
        self.create(50, NEVER_MS, ordering="none", rate=4)
        self.publish(500)
        self.finish()
        self.assertEqual(self.sizes(), [50] * 10)
        self.assertTrue(1 < self.batches[-1].at - self.batches[0].at < 10)


if __name__ == "__main__":
    unittest.main()
