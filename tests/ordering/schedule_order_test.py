"""Where scheduled deliveries join their streams, with two nodes releasing."""
import os
import random
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

from empty_queue_case import own_database
from harness import node, sql
from schedule_case import ScheduleCase

SEED = int(os.environ.get("POSTRIDER_TEST_SEED", "22"))


class ScheduleOrder(ScheduleCase):
    failing = frozenset()

    def respond(self, request):
        first = request.attempt == 0
        return 500 if first and request.number in self.failing else 204

    def publish_due(self, number, name, due):
        sql(self.db, """
            select postrider.publish(%s, %s, json_build_object('n', %s),
                                     deliver_at => %s)""",
            self.tenant, name, number, due)

    def bring_forward(self, by):
        sql(self.db, """
            update postrider.event
            set deliver_at = timezone('UTC', timezone('UTC', deliver_at) - %s);
            update postrider.scheduled_delivery set due_at = due_at - %s""",
            by, by)

    @own_database
    def test_random_due_times_among_live_events(self):
        dice = random.Random(SEED)
        self.enterContext(node(self.db, "node.name=second"))
        rules = {"ordering": "strict", "stream_sequence": True,
                 "retry": "50ms 50ms", "order_group": "g"}
        self.endpoint("a", **rules)
        self.endpoint("b", **(rules | {"order_group": None}))
        self.failing = frozenset(dice.sample(range(400), 10))
        later = self.after(3600)
        due = {n: later + timedelta(seconds=dice.randrange(8) / 4)
               for n in range(150)}
        sql(self.db, """
            select postrider.publish_batch(%s, %s, %s, deliver_ats => %s)""",
            [self.tenant] * len(due), [dice.choice("ab") for _ in due],
            [f'{{"n":{n}}}' for n in due], list(due.values()))
        # The deliveries of b now belong to another partition and stream.
        endpoint, = (e for e in self.get("/v1/endpoints")["data"]
                     if e["types"] == ["b"])
        ids = {d["id"] for d in self.listed("state=scheduled&limit=250")}
        self.api.call("PATCH", f"/v1/endpoints/{endpoint['id']}",
                      {"order_group": "g"})
        start = self.after(1)
        due = {n: at - (later - start) for n, at in due.items()}
        self.bring_forward(later - start)
        live = {}
        while self.after(0) < start + timedelta(seconds=2.5):
            number = len(due) + len(live)
            self.publish_due(number, dice.choice("ab"), None)
            live[number] = self.after(0)
            time.sleep(dice.random() / 20)
        self.wait(lambda: len(due) + len(live) == len(
            [r for r in self.requests if r.status == 204]))

        done = [r for r in self.requests if r.status == 204]
        order = [r.number for r in done]
        self.assertEqual([int(r.sequence) for r in done],
                         list(range(1, len(done) + 1)))
        self.assertEqual([n for n in order if n in live], list(live))
        self.assertEqual([n for n in order if n in due],
                         sorted(due, key=lambda n: (due[n], n)))
        self.assertEqual({r.id for r in done if r.number in due}, ids)
        for place, number in enumerate(order):
            if number in due:
                self.assertEqual([n for n in order[place:] if n in live
                                  and live[n] < due[number]], [], number)
        self.wait_empty()
        began = dict(sql(self.db, """
            select event, min(at) from postrider.any_attempt group by 1"""))
        for event, deliver_at in sql(self.db, """
                select id, deliver_at from postrider.event
                where deliver_at is not null"""):
            self.assertGreaterEqual(began[event], deliver_at)

    def test_it_joins_behind_a_backlog(self):
        endpoint = self.endpoint()
        self.post(endpoint + "/pause")
        delivery = self.schedule(3, 3600)
        self.send(1, 2)
        self.fall_due()
        self.reach("held", delivery)
        self.send(4)
        self.post(endpoint + "/resume")
        self.wait_empty()
        self.assertEqual(self.numbers(), [1, 2, 3, 4])

    def test_a_cancellation_that_races_the_release_has_one_outcome(self):
        self.endpoint(ordering="none")
        later = self.after(3600)
        for n in range(60):
            self.publish_due(n, "a", later + timedelta(milliseconds=5 * n))
        every = f"tenant={self.tenant}&limit=250"
        waiting = self.listed(every)[::-1]
        start = self.after(2)
        self.bring_forward(later - start)
        time.sleep(max((start - self.after(0)).total_seconds(), 0))

        def cancel(delivery):
            return self.api.request(
                "POST", f"/v1/deliveries/{delivery['id']}/cancel").status

        with ThreadPoolExecutor(4) as threads:
            statuses = list(threads.map(cancel, waiting))
        self.wait(lambda: sum(d["state"] in ("succeeded", "cancelled")
                              for d in self.listed(every)) == 60)
        self.wait_empty()
        self.assertLessEqual(set(statuses), {200, 202, 409})
        sent = {request.id for request in self.requests}
        ended = {d["id"]: d["state"] for d in self.listed(every)}
        self.assertEqual(len(ended), len(waiting))
        for delivery, status in zip(waiting, statuses):
            was_sent = delivery["id"] in sent
            self.assertEqual(ended[delivery["id"]],
                             "succeeded" if was_sent else "cancelled")
            self.assertIn(status, (202, 409) if was_sent else (200, 202))


if __name__ == "__main__":
    unittest.main()
