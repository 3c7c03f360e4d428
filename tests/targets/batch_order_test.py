"""Order under seeded failures, with many streams, a group and pauses."""
import random
import time
import unittest
from collections import defaultdict

from batch_case import BatchCase
from harness import sql

EVENTS = 600
KEYS = 5


class Order(BatchCase):
    def play(self, seed, ordering, statuses):
        dice = random.Random(seed)
        rejected = set(dice.sample(range(EVENTS), 4))
        kinds = [dice.choice("aaaaaaab") for _ in range(EVENTS)]

        def answer(batch):
            if len(batch.items) > 15:
                return 413
            if dice.random() < 0.15:
                return dice.choice(statuses)
            return 400 if rejected & set(batch.numbers) else 204

        self.answer = answer
        for name in "ab":
            self.create(25, 10, name, ordering=ordering, order_group="g",
                        ordering_key="json:/key", gap_timeout_seconds=0,
                        retry="10ms attempts=100 jitter=50%")
        for start in range(0, EVENTS, 100):
            sql(self.db, """
                select postrider.publish(%s, kind, jsonb_build_object(
                         'n', n, 'key', mod(n, %s)))
                from unnest(%s, %s) as t(n, kind)""", self.tenant, KEYS,
                list(range(start, start + 100)), kinds[start:start + 100])
            if ordering == "strict" and start == 200:
                self.api.call("POST", self.path + "/pause")
                time.sleep(0.3)
                self.api.call("POST", self.path + "/resume")
        self.finish()
        good = [n for n in range(EVENTS) if n not in rejected]
        self.assertEqual(sorted(self.accepted()), good)
        self.assertGreater(max(self.sizes()), 5)

    def assert_streams_in_order(self, numbers):
        streams = defaultdict(list)
        for n in numbers:
            streams[n % KEYS].append(n)
        for stream in streams.values():
            self.assertEqual(stream, sorted(stream))

    def test_strict_streams_are_accepted_in_order(self):
        self.play(1, "strict", [500, 503, 429])
        self.assert_streams_in_order(self.accepted())

    def test_fifo_streams_make_their_first_attempts_in_order(self):
        self.play(2, "fifo", [500, 503])
        for path in ("/a", "/b"):
            self.assert_streams_in_order(
                n for batch in self.batches
                if batch.path == path and batch.status == 204
                and batch.headers["X-Postrider-Attempt"] == "0"
                for n in batch.numbers)


if __name__ == "__main__":
    unittest.main()
