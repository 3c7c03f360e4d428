"""Batches to receivers that fail."""
import threading
import time
import unittest

from batch_case import BatchCase
from harness import TIMEOUT, migrated_database, node, poll

NEVER_MS = 60_000
ALL = list(range(100))
SHORT_LEASE = ("delivery.lease=6s", "delivery.heartbeat=500ms",
               "http.timeout=5s", "http.connect_timeout=5s")


class Failures(BatchCase):
    def reject(self, status, *bad):
        self.answer = lambda batch: (
            status if set(bad) & set(batch.numbers) else 204)

    def test_a_temporary_failure_is_retried_as_the_same_batch(self):
        for ordering in ("fifo", "strict", "none"):
            with self.subTest(ordering=ordering):
                self.setUp()
                self.answer = lambda _: 503 if len(self.batches) < 3 else 204
                self.create(100, NEVER_MS, ordering=ordering,
                            retry="300ms attempts=5 jitter=50-150%")
                self.publish(100)
                self.finish()
                self.assertEqual([b.numbers for b in self.batches], [ALL] * 3)
                self.assertEqual(
                    len({b.headers["webhook-id"] for b in self.batches}), 1)
                self.assertEqual(self.attempts(), {
                    (0, 503): 100, (1, 503): 100, (2, 204): 100})

    def test_413_splits_without_an_attempt_and_is_remembered(self):
        self.answer = lambda batch: 413 if len(batch.body) > 8000 else 204
        self.create(100, 300, retry="1s attempts=1")
        self.publish(1000)
        self.finish()
        self.assertEqual(self.accepted(), list(range(1000)))
        self.assertEqual(self.attempts(), {(0, 204): 1000})
        self.assertLess(sum(b.status == 413 for b in self.batches), 6)

    def test_a_batch_that_times_out_is_split_at_once(self):
        release = threading.Event()
        self.addCleanup(release.set)

        def answer(batch):
            if len(batch.items) <= 20:
                return 204
            release.wait(60)
            return 500

        self.answer = answer
        self.create(100, NEVER_MS, timeout_seconds=2, retry="50ms attempts=9")
        self.publish(100)
        self.finish()
        self.assertEqual(self.sizes()[:2], [100, 1])
        self.assertEqual(set(self.accepted()), set(ALL))

    def test_only_bad_events_are_dead_lettered(self):
        for ordering, status, attempts in (
                ("fifo", 400, 3), ("strict", 422, 3), ("none", 500, 1),
                ("strict", 500, 4), ("fifo", 503, 2), ("fifo", 403, 3)):
            with self.subTest(ordering=ordering, status=status):
                self.setUp()
                self.reject(status, 0, 57)
                self.create(100, NEVER_MS, ordering=ordering,
                            retry=f"50ms attempts={attempts}")
                self.publish(100)
                self.finish()
                got = self.accepted()
                self.assertEqual(sorted(got) if ordering == "none" else got,
                                 [n for n in ALL if n not in (0, 57)])
                self.assertLess(len(self.batches), 45)
                self.assertEqual(
                    len({b.headers["webhook-id"] for b in self.batches}),
                    len({b.body for b in self.batches}))

    def test_neighbours_do_not_wait_for_the_last_attempt(self):
        self.reject(500, 0)
        self.create(100, NEVER_MS, retry="50ms 1h attempts=3",
                    health_policy="shop")
        self.publish(100)
        self.assertTrue(poll(lambda: self.accepted() == ALL[1:]))
        self.assertEqual(self.api.call("GET", self.path)["health"]["state"],
                         "healthy")

    def test_a_receiver_that_is_down_is_not_hammered(self):
        for ordering, retry in (("fifo", "200ms attempts=100"),
                                ("none", "200ms attempts=1")):
            with self.subTest(ordering=ordering):
                self.setUp()
                self.answer = lambda _: 503
                self.create(100, NEVER_MS, ordering=ordering, retry=retry)
                self.publish(100)
                poll(lambda: self.batches)
                time.sleep(2)
                self.assertLess(len(self.batches), 60)
                self.answer = lambda _: 204
                self.finish()
                self.assertGreater(len(self.accepted()), 60)

    def test_a_strict_stream_stays_in_order_through_random_failures(self):
        self.answer = lambda _: 503 if len(self.batches) % 7 in (2, 3) else 204
        self.create(20, ordering="strict", gap_timeout_seconds=0,
                    retry="20ms attempts=100 jitter=50%")
        for start in range(0, 600, 60):
            self.publish(60, start)
        self.finish()
        self.assertEqual(self.accepted(), list(range(600)))

    def test_the_gap_timeout_passes_a_whole_batch(self):
        self.reject(503, 0)
        self.create(100, NEVER_MS, ordering="strict", gap_timeout_seconds=1,
                    retry="1h attempts=2")
        self.publish(100)
        poll(self.attempts)
        self.publish(5, start=100)
        self.assertEqual(poll(self.accepted), list(range(100, 105)))

    def test_410_keeps_the_batch(self):
        self.answer = lambda _: 410
        self.create(100, NEVER_MS)
        self.publish(100)
        self.assertTrue(poll(lambda: self.api.call(
            "GET", self.path)["health"]["state"] == "suspended"))
        self.answer = lambda _: 204
        self.api.call("POST", self.path + "/enable")
        self.finish()
        self.assertEqual(self.accepted(), ALL)


class Restarts(BatchCase):
    @classmethod
    def setUpClass(cls):
        """Each test starts its own nodes."""

    def setUp(self):
        """Left to `interrupt`, which has the node."""

    def test_a_stopped_or_killed_node_loses_nothing(self):
        for stop in ("terminate", "kill"):
            with self.subTest(stop=stop), migrated_database() as self.db:
                self.interrupt(stop)
                with node(self.db):
                    self.finish()
                self.assertEqual(list(dict.fromkeys(self.accepted())), ALL)
                self.assertEqual(self.attempts(), {(0, 204): 100})

    def interrupt(self, stop):
        """Ends a node while a half of a split batch is in flight."""
        release = threading.Event()
        self.addCleanup(release.set)

        def answer(batch):
            if batch.numbers[0] > 0:
                release.wait(TIMEOUT)
            return 400 if len(batch.items) > 25 else 204

        settings = SHORT_LEASE if stop == "kill" else ()
        with node(self.db, *settings) as (self.api, _):
            super().setUp()
            self.answer = answer
            self.create(50, 500, ordering="strict")
            self.publish(100)
            poll(lambda: len(self.batches) >= 3, self.sizes)
            self.assertEqual(
                [(batch.numbers, batch.status) for batch in self.batches],
                [(ALL[:50], 400), (ALL[:25], 204), (ALL[25:50], 0)])
            if stop == "kill":
                self.api.kill()
            else:
                self.api.process.terminate()
                poll(lambda: '"draining"' in self.api.log.read_text())
                release.set()
                self.api.process.wait(TIMEOUT)
        release.set()


if __name__ == "__main__":
    unittest.main()
