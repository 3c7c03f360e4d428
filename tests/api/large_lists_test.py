"""Lists and counts that select a few rows from a large history."""
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2

from harness import migrated_database, node, poll, sql

DELIVERIES = """
insert into postrider.attempt (delivery, endpoint, event, partition, number,
  duration_ms, sent, final, outcome, status, reason, started_at)
select n, {endpoint}, postrider.uuid_at(now()), 0, 0, 0, true, true,
  case when {failed} then 'failed' else 'succeeded' end,
  case when {failed} then 400 else 204 end,
  case when {failed} then 'rejected' end, now()
from generate_series(1, {count}) as n;
select setval('postrider.delivery_id', {count});
insert into postrider.event (id, tenant, kind, type, content_type, deliveries,
  payload)
values (postrider.uuid_at(now()), 'small', 'event', 'a', 'text/plain', 0, '')"""


def pages(api, path):
    cursor = ""
    while cursor is not None:
        page = api.call("GET", path + (cursor and f"&cursor={cursor}"))
        cursor = page["next_cursor"]
        yield page["data"]


def rows(api, path):
    return [row for page in pages(api, path) for row in page]


class LargeLists(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(migrated_database())
        # Endpoints 1 to 1,000 belong to the large tenant.
        sql(self.db, """
            select postrider.make_partitions(1);
            insert into postrider.tenant (id) values ('large'), ('small');
            insert into postrider.endpoint (public_id, tenant, partition, url)
            select gen_random_uuid(),
              case when n <= 1000 then 'large' else 'small' end, 0,
              'https://h.example/'
            from generate_series(1, 1100) as n order by n""")
        # The lock of the scan for problems, which reads attempts too.
        other = self.enterContext(closing(psycopg2.connect(self.db)))
        other.cursor().execute("select pg_advisory_lock(7305452116)")
        other.commit()

    def serve(self):
        sql(self.db, "analyze")
        return node(self.db, "node.role=api")

    def attempts_read(self):
        """Connections report their statistics when they end."""
        poll(lambda: not sql(self.db, """
            select from pg_stat_activity where datname = current_database()
              and pid <> pg_backend_pid() and application_name <> ''"""))
        return sql(self.db, """
            select sum(seq_tup_read + idx_tup_fetch) from pg_stat_user_tables
            where relname like 'attempt_2%'""")[0][0]

    def test_a_large_tenants_deliveries_are_not_read_by_endpoint(self):
        sql(self.db, DELIVERIES.format(
            count=22_000, endpoint="1 + n % 1100", failed="n % 97 = 0"))
        before = self.attempts_read()
        with self.serve() as (api, _):
            page = api.call("GET", "/v1/deliveries?tenant=large")["data"]
        self.assertEqual([row["tenant"] for row in page], ["large"] * 50)
        self.assertLess(self.attempts_read() - before, 5_000)

        with self.serve() as (api, _):
            for path in "deliveries?state=failed&", "dead-letters?":
                everyones = rows(api, f"/v1/{path}limit=250")
                self.assertEqual(len(everyones), 22_000 // 97)
                for tenant in "large", "small":
                    self.assertEqual(
                        rows(api, f"/v1/{path}limit=7&tenant={tenant}"),
                        [row for row in everyones if row["tenant"] == tenant])

    def test_a_quiet_large_tenant_skips_newer_deliveries(self):
        sql(self.db, DELIVERIES.format(
            count=60_000, failed="false",
            endpoint="case when n <= 30 then n else 1001 end"))
        before = self.attempts_read()
        with self.serve() as (api, _):
            page = api.call("GET", "/v1/deliveries?tenant=large")
        self.assertEqual([row["tenant"] for row in page["data"]],
                         ["large"] * 30)
        self.assertFalse(page["has_more"])
        self.assertLess(self.attempts_read() - before, 20_000)

    def test_a_slow_database_does_not_split_a_short_list(self):
        sql(self.db, DELIVERIES.format(count=3, endpoint=1001, failed="true"))
        # Ids jump after each restore.
        sql(self.db, "update postrider.attempt set delivery = delivery * 1e9")
        with (self.serve() as (api, _), ThreadPoolExecutor() as pool,
              closing(psycopg2.connect(self.db)) as blocker):
            blocker.cursor().execute("lock table postrider.replayed")
            page = pool.submit(api.call, "GET", "/v1/dead-letters")
            poll(lambda: sql(self.db, """
                select from pg_locks
                where relation = 'postrider.replayed'::regclass
                  and waitstart < now() - interval '0.5 s'"""))
            blocker.rollback()
            self.assertEqual(len(page.result()["data"]), 3)
            self.assertFalse(page.result()["has_more"])

    def test_a_retry_today_hides_no_newer_delivery_of_yesterday(self):
        sql(self.db, DELIVERIES.format(
            count=60_000, failed="false",
            endpoint="case when n <= 30 then n else 1001 end"))
        sql(self.db, """
            create table postrider.attempt_earlier partition of
              postrider.attempt for values from (minvalue)
              to (date_trunc('day', now(), 'UTC') - interval '30 days');
            update postrider.attempt set at = at - interval '40 days'
            where delivery between 11 and 30""")
        with self.serve() as (api, _):
            page = api.call("GET", "/v1/deliveries?tenant=large")
        self.assertEqual(len(page["data"]), 30)

    def test_a_summary_examines_only_the_latest_failures(self):
        sql(self.db, DELIVERIES.format(
            count=22_000, failed="true",
            endpoint="case when n <= 30 then 1001 else 1 end"))
        sql(self.db, "update postrider.attempt "
                     "set at = at + delivery * interval '1 ms'")
        path = "/v1/dead-letters/summary?examine="
        before = self.attempts_read()
        with self.serve() as (api, _):
            latest = api.call("GET", path + "100")
        self.assertLess(self.attempts_read() - before, 2_000)
        self.assertEqual(latest["count"], 101)
        with self.serve() as (api, _):
            since = latest.pop("counted_since")
            self.assertEqual(latest, api.call(
                "GET", f"/v1/dead-letters/summary?since={since}"))
            for query, count in ("22000", 22_000), ("30&tenant=small", 30):
                whole = api.call("GET", path + query)
                self.assertEqual((whole["count"], whole.get("counted_since")),
                                 (count, None))
            self.assertEqual(api.call("GET", path + "9&type=b")["count"], 0)
            self.assertEqual(
                api.request("GET", path + "0").json()["detail"],
                "examine must be an integer from 1 to 1000000")

    def test_a_page_of_events_searches_100000(self):
        sql(self.db, """
            insert into postrider.event (id, tenant, kind, type, content_type,
              deliveries, payload)
            select postrider.uuid_at(now() - n * interval '1 ms'),
              case when n % 9000 = 0 then 'small' else 'large' end, 'event',
              'n' || n, 'text/plain', 0, ''
            from generate_series(1, 110000) as n""")
        with self.serve() as (api, _):
            self.assertEqual(
                [len(page) for page in pages(api, "/v1/events?tenant=small")],
                [11, 1])
            self.assertEqual(
                [row["type"]
                 for row in rows(api, "/v1/events?tenant=small&limit=5")],
                [f"n{n}" for n in range(9000, 110000, 9000)])

    def test_other_tenants_failures_do_not_end_a_replay_count(self):
        sql(self.db, DELIVERIES.format(
            count=200_003, failed="true",
            endpoint="case when n > 200000 then 1001 else 1 end"))
        with self.serve() as (api, _):
            counted = api.call("POST", "/v1/replays", {
                "filter": {"tenant": "small"}, "dry_run": True})
        self.assertEqual(counted.get("would_replay"), 3, counted)


if __name__ == "__main__":
    unittest.main()
