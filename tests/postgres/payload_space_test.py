"""The installation's payload lifetime on stored days, and their disk space."""
import unittest

from fixtures import installed, metric, transaction
from harness import CITUS_WORKERS, node, poll, poll_equal, sql

# Each day has more events than one step takes. Every hundredth belongs to the
# tenant `long`, and the first has a dead letter.
DAYS = """
select postrider.make_partition(parent, postrider.utc_day() - ago)
from unnest(array['event', 'attempt']) as parent, unnest(array[3, 9]) as ago;
insert into postrider.tenant (id, payload_lifetime)
values ('usual', null), ('long', 30 * 86400);
insert into postrider.event (id, tenant, kind, type, key, content_type, payload,
                             deliveries, first_delivery, last_delivery)
select (left(postrider.uuid_at((postrider.utc_day() - ago)::timestamp
                               at time zone 'UTC')::text, 14)
        || '7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid,
       case when n % 100 = 0 then 'long' else 'usual' end, 'event', 'a', n,
       'text/plain', repeat('x', 1000)::bytea, 1, ago * 10000 + n,
       ago * 10000 + n
from generate_series(1, 5200) as n, unnest(array[3, 9]) as ago"""
LETTERS = """
insert into postrider.attempt (at, delivery, endpoint, event, duration_ms,
  partition, number, sent, final, outcome, reason, started_at)
values (now() - %s * interval '1 d', %s, %s, %s, 0, 1, 0, true, true, 'failed',
        'rejected', now())"""
DAY = "postrider.partition_name('postrider.event', postrider.utc_day() - %s)"


class PayloadSpace(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(installed())
        sql(self.db, DAYS)

    def node(self, *settings):
        return node(self.db, "retention.every=1s", "retention.events=30d",
                    "retention.dead_letters=5d", *settings)

    def add_letter(self, api, ago, ended_ago):
        if not sql(self.db, "table postrider.endpoint"):
            api.call("POST", "/v1/endpoints", {
                "tenant": "usual", "url": "http://127.0.0.1", "types": ["x"]})
        ((event, delivery),) = sql(
            self.db, "select id::text, first_delivery from postrider.event "
                     "where first_delivery = %s", ago * 10000 + 1)
        ((endpoint,),) = sql(self.db, "select id from postrider.endpoint")
        sql(self.db, LETTERS, ended_ago, delivery, endpoint, event)

    def payloads(self):
        """The number of events and of payloads, oldest day first."""
        return sql(self.db, """
            select count(*), count(*) filter (where length(payload) = 1000)
            from postrider.event where tenant <> 'postrider'
            group by first_delivery / 10000 order by min(-first_delivery)""")

    def size(self, ago):
        # It is null if the day is replaced by its copy during the query.
        return poll(lambda: sql(
            self.db, f"select pg_table_size({DAY})", ago)[0][0])

    def test_expires_stored_days_and_frees_their_space(self):
        whole = self.size(9)
        with self.node() as (api, _):
            self.add_letter(api, 9, ended_ago=9)
            self.add_letter(api, 3, ended_ago=3)
        with self.node("retention.payloads=7d") as (_, admin):
            poll_equal(self.payloads, [(5200, 52), (5200, 5200)])
            poll_equal(lambda: metric(
                admin, "postrider_retention_expired_payloads_total"), 5148)
        with (self.node("retention.payloads=delivered") as (_, admin),
              self.node("retention.payloads=delivered", "node.name=b")):
            poll_equal(self.payloads, [(5200, 52), (5200, 53)])
            if not CITUS_WORKERS:
                poll(lambda: max(self.size(9), self.size(3)) < whole / 5)
                poll(lambda: not sql(self.db, "table postrider.freed_bytes"))
            self.assertEqual(self.payloads(), [(5200, 52), (5200, 53)])
            self.assertEqual(
                metric(admin, "postrider_retention_failures_total"), 0)

    @unittest.skipIf(CITUS_WORKERS, "days are not compacted on Citus")
    def test_a_copy_waits_for_old_snapshots_and_survives_a_restart(self):
        reader = transaction(
            self.db, "set transaction isolation level repeatable read; select")
        self.addCleanup(reader.close)
        copy = """select oid from pg_class where case
                    when relname ~ '^copy_of_event_[0-9]+$'
                    then pg_table_size(oid) > 500000 end"""
        with self.node("retention.payloads=7d"):
            (begun,) = poll(lambda: sql(self.db, copy))
        with self.node("retention.payloads=7d") as (api, _):
            ((erased,),) = sql(self.db, "select id::text from postrider.event "
                                        "where first_delivery = 90100")
            api.call("DELETE", f"/v1/events/{erased}/payload")
            cursor = reader.cursor()
            cursor.execute("select sum(length(payload)) from postrider.event")
            self.assertEqual(cursor.fetchone(), (2 * 5200 * 1000,))
            reader.close()
            poll_equal(lambda: sql(self.db, f"select {DAY}::regclass::oid", 9),
                       [begun])
        self.assertEqual(self.payloads(), [(5200, 51), (5200, 5200)])

    def test_svix_fields_apply_under_their_setting(self):
        with node(self.db, "api.svix_payload_retention=on") as (api, _):
            for fields in ({}, {"payloadRetentionPeriod": 5},
                           {"payloadRetentionPeriod": 90,
                            "payloadRetentionHours": 2},
                           {"payloadRetentionPeriod": 2**31 - 1}):
                api.call("POST", "/api/v1/app/usual/msg",
                         {"eventType": "svix", "payload": {}} | fields)
        self.assertEqual(
            sql(self.db, "select payload_lifetime from postrider.event "
                         "where type = 'svix' order by 1"),
            [(7200,), (5 * 86400,), (3650 * 86400,), (None,)])


if __name__ == "__main__":
    unittest.main()
