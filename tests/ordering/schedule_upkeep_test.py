"""Scheduled events under retention, in lag figures, and with no node."""
import json
import subprocess
import time
import unittest
from contextlib import closing

import psycopg2

from aged_events import backdate, make_day
from empty_queue_case import own_database
from harness import BINARY, MASTER_KEY, environment, postrider, sql
from schedule_case import ScheduleCase


class ScheduleUpkeep(ScheduleCase):
    def make_old(self):
        """Moves every event 100 days back, to a day of its own."""
        events = sql(self.db, "select id::text from postrider.event")
        with closing(psycopg2.connect(self.db)) as connection, connection:
            at = make_day(connection.cursor(), time.time() - 100 * 86400)
            for event, in events:
                backdate(connection.cursor(), event, at)

    def payloads(self):
        return [bytes(payload) for payload, in sql(
            self.db, "select payload from postrider.event")]

    @own_database
    def test_retention_keeps_only_the_scheduled_events_of_a_day(self):
        self.endpoint()
        self.send(1, 2, 3)
        delivery = self.schedule(4, 3600, payload={"n": 4, "x": "x" * 50_000})
        self.wait_empty()
        kept = [p for p in self.payloads() if len(p) > 50_000]
        self.make_old()
        self.settings = ("retention.events=7d", "retention.every=1s")
        self.restart()
        self.wait(lambda: self.payloads() == kept)
        self.wait(lambda: "a scheduled delivery" in self.api.log.read_text())
        self.wait(lambda: 0 == self.metric(
            'postrider_retention_overdue_seconds{table="event"}'))
        self.assertEqual(self.standing(delivery), "scheduled")
        self.fall_due()
        self.wait(lambda: self.numbers() == [1, 2, 3, 4])
        self.wait(lambda: not self.payloads())

    @own_database
    def test_age_and_lag_count_from_the_due_time(self):
        endpoint = self.endpoint()
        delivery = self.schedule(1, 3600)
        self.make_old()
        self.post(endpoint + "/pause")
        self.fall_due()
        self.reach("held", delivery)
        self.assertEqual(self.count("deadline > now()"), 1)
        self.assertLess(self.get(endpoint + "/health")["lag_seconds"], 600)
        self.post(endpoint + "/resume")
        self.reach("succeeded", delivery)
        page = self.admin.request("GET", "/metrics").body.decode()
        sums = [line for line in page.splitlines() if "_seconds_sum" in line]
        self.assertTrue(sums)
        for line in sums:
            self.assertLess(float(line.split()[-1]), 600, line)

    def leave_two_due_and_one_scheduled(self):
        self.endpoint()
        self.schedule(1, 3600)
        self.schedule(2, 3600)
        self.running.close()
        self.fall_due()
        sql(self.db, """select postrider.publish(%s, 'a', '{"n":3}',
                          deliver_at => now() + interval '1 h')""", self.tenant)

    @own_database
    def test_drain_takes_what_is_due_and_warns_of_the_rest(self):
        self.leave_two_due_and_one_scheduled()
        result = subprocess.run(
            [BINARY, "drain", "--dry-run", "--json",
             "--to=" + self.origin.replace("http", "kafka") + "/topic",
             "--set=guard.brokers=127.0.0.1/32",
             f"--set=storage.secret_key_file={MASTER_KEY}"],
            env=environment(self.db), capture_output=True, text=True)
        self.assertIn("1 scheduled deliveries", result.stderr)
        self.assertEqual(json.loads(result.stdout)["open"], 2)

    @own_database
    def test_process_sends_what_is_due_and_leaves_the_rest(self):
        self.leave_two_due_and_one_scheduled()
        postrider("process", "--set=guard.allow=127.0.0.1/32",
                  f"--set=storage.secret_key_file={MASTER_KEY}", db=self.db)
        self.assertEqual(self.numbers(), [1, 2])


if __name__ == "__main__":
    unittest.main()
