"""One tenant's publishes do not keep another's from being committed."""
import re
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
from harness import poll, poll_equal, sql
from node_case import NodeCase


class Turns(NodeCase):
    settings = ("api.queue_limit=3000", "node.role=api")

    def batch(self, tenant, size, key=None):
        events = [{"tenant": tenant, "type": "a.b", "payload": {}}] * size
        if key:
            events[0] = events[0] | {"id": key}
        return self.api.request("POST", "/v1/events/batch", events)

    def metric(self, name):
        page = self.admin.request("GET", "/metrics").body.decode()
        return float(re.search(rf"(?m)^postrider_{name} (\S+)", page)[1])

    def blocked_commits(self):
        return sql(self.db, """
            select count(*) from pg_stat_activity
            where datname = current_database() and wait_event_type = 'Lock'
              and application_name = 'postrider ingest'""")[0][0]

    def test_a_tenant_that_holds_every_connection_and_the_queue(self):
        noisy = self.new_tenant()
        with ThreadPoolExecutor(3) as pool, \
                closing(psycopg2.connect(self.db)) as holder:
            # Commits with this key wait for the holder's transaction.
            holder.cursor().execute(
                "select postrider.publish(%s, 'a.b', '{}'::text, key => 'k')",
                (noisy,))
            running = [pool.submit(self.batch, noisy, 1000, "k")
                       for _ in range(2)]
            poll_equal(self.blocked_commits, 2)
            waiting = pool.submit(self.batch, noisy, 1000)
            poll(lambda: self.metric("ingest_queue_length") == 3000)
            self.assertEqual(self.batch(noisy, 1).status, 503)

            self.assertEqual(self.batch(self.tenant, 5).json()["accepted"], 5)
            self.assertEqual(waiting.result().status, 503)
            self.assertFalse(any(one.done() for one in running))
            holder.rollback()
            self.assertEqual([one.result().status for one in running],
                             [200, 200])
        self.assertEqual(sql(
            self.db, "select count(*) from postrider.event where tenant = %s",
            noisy), [(1999,)])

    def add_endpoints(self, tenant, count):
        sql(self.db, """
            with made as (
              insert into postrider.endpoint (public_id, tenant, url, partition)
              select gen_random_uuid(), %s, 'http://127.0.0.1:1/', 0
              from generate_series(1, %s) returning tenant, id)
            insert into postrider.subscription (tenant, pattern, endpoint)
            select tenant, '*', id from made""", tenant, count)

    def test_a_batch_over_its_work_limit_is_not_written(self):
        noisy = self.new_tenant()
        self.add_endpoints(noisy, 30)
        self.add_endpoints(self.tenant, 1)
        tenants = [self.tenant, noisy, noisy]
        for limit, expected in (
                (10, [("too_costly", 1), *[("too_costly", 10)] * 2]),
                (60, [("too_costly", 1), *[("too_costly", 30)] * 2]),
                (61, [("accepted", 1), *[("accepted", 30)] * 2])):
            self.assertEqual(sql(self.db, """
                select status, deliveries from postrider.ingest_events(
                  %s, '{a,a,a}', null, '{x,x,x}', max_work => %s)
                order by ordinal""", tenants, limit), expected)
        self.assertEqual(sql(
            self.db, "select count(*) from postrider.event where tenant = %s",
            noisy), [(2,)])

    def test_a_batch_that_could_never_be_committed_is_refused(self):
        self.add_endpoints(self.tenant, 2000)
        response = self.batch(self.tenant, 1000)
        self.assertEqual(response.status, 413)
        self.assertIn("Send fewer events", response.json()["detail"])
        self.assertEqual(self.batch(self.tenant, 2).json()["accepted"], 2)

    def test_requests_that_were_too_costly_together_are_each_stored_once(self):
        noisy = self.new_tenant()
        self.add_endpoints(noisy, 500)
        with ThreadPoolExecutor(4) as pool, \
                closing(psycopg2.connect(self.db)) as holder:
            holder.cursor().execute(
                "select postrider.publish(%s, 'a.b', '{}'::text, key => 'k')",
                (self.tenant,))
            running = [pool.submit(self.batch, self.tenant, 600, "k")
                       for _ in range(2)]
            poll_equal(self.blocked_commits, 2)
            commits = self.metric("ingest_commit_duration_seconds_count")
            costly = pool.submit(self.batch, noisy, 10)
            # The reserve tries it, and turns it back.
            poll(lambda: commits
                 < self.metric("ingest_commit_duration_seconds_count"))
            self.assertEqual(self.batch(self.new_tenant(), 1).status, 200)
            self.assertFalse(costly.done())
            holder.rollback()
            self.assertEqual([one.result().status for one in running],
                             [200, 200])
            self.assertEqual(costly.result().json()["accepted"], 10)
        self.assertEqual(sql(self.db, """
            select count(*), sum(deliveries) from postrider.event
            where tenant = %s""", noisy), [(10, 5000)])


if __name__ == "__main__":
    unittest.main()
