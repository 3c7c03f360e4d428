"""Strict streams under seeded failures, against a brute-force model.

POSTRIDER_SEED selects another seed.
"""
import os
import random
import time
import unittest

from harness import node
from ordering_case import OrderingCase

SEED = int(os.environ.get("POSTRIDER_SEED", "1"))
# A second failure is followed by a wait that no gap timeout outlasts.
RETRY = "30ms 1h"
PLANS = [[204]] * 12 + [[500, 204], [503, 204], [400], [500, 400], [500, 500]]


def model(events, plans, gap_timeout):
    """The requests of each stream: one delivery after the other."""
    streams, blocked = {}, set()
    for number, _, key in events:
        requests = streams.setdefault(key, [])
        if key in blocked:
            continue
        requests += [(number, attempt) for attempt in range(len(plans[number]))]
        if plans[number][-1] == 500 and not gap_timeout:
            blocked.add(key)
    return streams


class Model(OrderingCase):
    # Short outages reach the durable health states too.
    settings = ("health.min_outage=1s",)

    def run_case(self, names, gap_timeout, disturb=None, **fields):
        dice = random.Random(f"{SEED} {self.id()}")
        events = [(n, dice.choice(names), dice.choice("kkkkklmnopqr"))
                  for n in range(400)]
        plans = [dice.choice(PLANS if gap_timeout or n > 300 else PLANS[:-1])
                 for n in range(len(events))]
        self.respond = lambda r: plans[r.number][r.attempt]
        paths = [self.endpoint(name, ordering="strict", ordering_key="event",
                               gap_timeout_seconds=gap_timeout, retry=RETRY,
                               **fields) for name in names]
        rest = events
        while rest:
            size = dice.choice((1, 3, 10, 40))
            self.publish(rest[:size])
            rest = rest[size:]
            if disturb:
                disturb(dice, paths)

        expected = model(events, plans, gap_timeout)
        self.wait(lambda: len(self.requests) >= sum(map(len, expected.values()))
                  and self.count("not isfinite(due_at) or due_at is null "
                                 "or due_at < now() + '1 min'") == 0)
        actual = {key: [] for key in expected}
        for request in self.requests:
            actual[request.key].append((request.number, request.attempt))
        self.assertEqual(actual, expected, f"seed {SEED}")
        self.assertEqual(self.increase("postrider_fence_lost_total"), 0)
        return plans

    def pause(self, dice, paths):
        path = dice.choice(paths)
        self.api.call("POST", f"{path}/pause")
        time.sleep(dice.random() / 10)
        self.api.call("POST", f"{path}/resume")
        time.sleep(dice.random() / 5)

    def test_one_endpoint(self):
        self.run_case("a", 0)

    def test_gap_timeouts(self):
        self.run_case("a", 0.2)
        self.assertGreater(
            self.increase("postrider_ordering_gap_timeouts_total"), 0)

    def test_a_group_with_sequence_numbers(self):
        self.run_case("abc", 0.2, order_group="app", stream_sequence=True,
                      commit_order=True)
        for key in {request.key for request in self.requests}:
            numbers = [int(r.sequence) for r in self.requests
                       if r.key == key and r.attempt == 0]
            self.assertEqual(numbers, list(range(1, len(numbers) + 1)))

    def test_a_group_whose_members_are_paused(self):
        self.run_case("abc", 0, self.pause, order_group="app")

    def test_a_second_node_that_comes_and_goes(self):
        def visit(dice, _):
            if dice.random() < 0.1:
                with node(self.db, "node.name=second"):
                    time.sleep(1)

        self.run_case("ab", 0, visit, order_group="app")

    def test_an_outage_opens_the_circuit_and_keeps_the_order(self):
        down = {"/a", "/b"}
        self.respond = lambda r: 503 if r.path in down else 204
        paths = [self.endpoint(name, ordering="strict", ordering_key="event",
                               order_group="app", retry="300ms attempts=100")
                 for name in "ab"]
        dice = random.Random(SEED)
        events = [(n, dice.choice("ab"), str(dice.randrange(40)))
                  for n in range(900)]
        self.publish(events[:600])
        self.wait(lambda: all(
            self.api.call("GET", path)["health"]["state"] == "degraded"
            for path in paths))
        self.publish(events[600:])
        down.remove("/b")
        self.wait(lambda: any(r.status == 204 for r in self.requests))
        down.clear()
        self.wait_empty()
        for key in {key for *_, key in events}:
            waiting = [n for n, _, of in events if of == key]
            for request in (r for r in self.requests if r.key == key):
                self.assertEqual(request.number, waiting[0], f"seed {SEED}")
                if request.status == 204:
                    waiting.pop(0)
            self.assertEqual(waiting, [])


if __name__ == "__main__":
    unittest.main()
