"""Lookups read only the days that they need, and still find everything."""
import unittest
from contextlib import ExitStack, closing
from datetime import datetime, timedelta, timezone

import psycopg2

from fixtures import PUBLISH, endpoint, installed, transaction, value
from harness import node, poll, receiver, sql
from old_history import DAYS, add_history, finish_indexing, pages

NOW = datetime.now(timezone.utc)
INDEX = "select block, day from postrider.attempt_block order by 1, 2"
TRUE_INDEX = """
    select distinct delivery >> 12, (at at time zone 'UTC')::date
    from postrider.any_attempt order by 1, 2"""
FORGET = """
    update postrider.attempt_index set next_block = 0,
      days = daterange(null, postrider.utc_day() - %s);
    truncate postrider.attempt_block, postrider.attempt_day"""
STATUSES = """
    set jit = off;
    select s.* from postrider.delivery_status as listed,
    postrider.delivery_status_of(listed.delivery) as s order by 1"""


def build_index(db, most=1000):
    finish_indexing(db, f"index_attempts({most})")


def closed_days(db, query):
    last = value(db, "select upper(days) from postrider.attempt_index")
    return [row for row in sql(db, query) if row[1] < last]


class History(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = cls.enterClassContext(ExitStack())
        cls.db = stack.enter_context(installed())
        cls.api, _ = stack.enter_context(node(cls.db, "node.role=api"))
        url, _ = stack.enter_context(receiver({}))
        cls.busy, cls.quiet = add_history(cls.db, cls.api, url)

    def read_everything(self):
        found = {}
        since, until = (f"{NOW - timedelta(hours=ago):%Y-%m-%dT%H:%M:%SZ}"
                        for ago in (500, 100))
        for path in (
                "deliveries?limit=33", "deliveries?limit=70&include=attempts",
                f"deliveries?limit=7&endpoint={self.quiet}",
                "deliveries?state=retrying", "deliveries?code=501",
                "deliveries?type=a.b&attempt_gte=2", "dead-letters?limit=9",
                f"deliveries?since={since}&until={until}",
                "attempts?limit=41", f"attempts?limit=19&endpoint={self.quiet}",
                "attempts?tenant=acme&code=502&limit=6",
                f"attempts?since={since}&until={until}"):
            found[path] = pages(self.api, f"/v1/{path}")
            self.assertTrue(found[path], path)
        for path in "dead-letters/summary", f"endpoints/{self.busy}/missed":
            found[path] = self.api.call("GET", f"/v1/{path}")
        self.assertEqual(found["dead-letters/summary"]["count"],
                         len(found["dead-letters?limit=9"]))
        for one in found["deliveries?limit=33"][::32]:
            for path in (f"deliveries/{one['id']}", f"events/{one['event']}",
                         f"deliveries/{one['id']}/attempts",
                         f"deliveries?event={one['event']}",
                         f"attempts?event={one['event']}"):
                found[path] = self.api.call("GET", f"/v1/{path}")
        return found

    def test_results_are_those_of_a_search_of_every_day(self):
        indexed = self.read_everything()
        self.assertEqual(len(indexed["deliveries?limit=33"]), DAYS * 5)
        self.addCleanup(build_index, self.db)
        sql(self.db, FORGET, DAYS)
        self.assertEqual(self.read_everything(), indexed)
        for _ in range(DAYS):
            sql(self.db, "select postrider.index_attempts(2)")
        self.assertEqual(pages(self.api, "/v1/deliveries?limit=33"),
                         indexed["deliveries?limit=33"])

    def test_listed_deliveries_agree_with_the_status_view(self):
        self.assertEqual(
            [(one["id"], one["state"], one["attempts"])
             for one in pages(self.api, "/v1/deliveries?limit=100")],
            sql(self.db, """set jit = off; select delivery_id, state, attempts
                from postrider.delivery_status order by delivery desc"""))

    def test_the_status_function_agrees_with_the_view(self):
        self.assertEqual(
            sql(self.db, STATUSES),
            sql(self.db, """set jit = off;
                select * from postrider.delivery_status order by 1"""))

    def test_a_list_of_events_goes_through_every_day(self):
        for query, type in (("limit=37", "%"), ("limit=4&type=a.b", "a.b")):
            listed = pages(self.api, f"/v1/events?{query}")
            self.assertEqual(
                [one["id"][4:] for one in listed],
                [id[3:] for (id,) in sql(self.db, """
                    select postrider.endpoint_public_id(id) from postrider.event
                    where type like %s order by id desc""", type)])

    def test_the_job_and_the_trigger_build_the_same_index(self):
        self.assertEqual(closed_days(self.db, INDEX),
                         closed_days(self.db, TRUE_INDEX))
        sql(self.db, FORGET, DAYS)
        build_index(self.db, most=2)
        self.assertGreater(len(closed_days(self.db, INDEX)), DAYS)
        self.assertEqual(closed_days(self.db, INDEX),
                         closed_days(self.db, TRUE_INDEX))

    def test_lookups_and_first_pages_do_not_lock_other_days(self):
        deliveries = pages(self.api, "/v1/deliveries?limit=250")
        day = value(self.db, "select to_char(postrider.utc_day() - %s, "
                             "'YYYYMMDD')", DAYS - 1)
        self.enterContext(closing(transaction(self.db, f"""lock table
            postrider.event_{day}, postrider.attempt_{day},
            postrider.success_{day}""")))
        for path in ("deliveries?limit=5&include=event,attempts",
                     "attempts?limit=5", "events?limit=5",
                     f"deliveries?limit=5&endpoint={self.busy}",
                     "deliveries?state=retrying&limit=1",
                     "dead-letters?limit=2"):
            self.assertTrue(self.api.call("GET", f"/v1/{path}")["data"])
        for one in deliveries[0], deliveries[len(deliveries) // 2]:
            attempt = self.api.call(
                "GET", f"/v1/deliveries/{one['id']}/attempts")["data"][0]
            for path in (f"deliveries/{one['id']}", f"events/{one['event']}",
                         f"attempts/{attempt['id']}",
                         f"attempts/{attempt['id']}/request",
                         f"deliveries?event={one['event']}",
                         f"attempts?event={one['event']}"):
                self.assertTrue(self.api.call("GET", f"/v1/{path}"))


class Locks(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(installed())
        sql(self.db, "select postrider.make_partitions(1)")

    def locks_of(self, statement):
        """Of a call with warm caches. A plan can be cached after five calls,
        and DDL in other databases can make the session drop its caches."""
        counts = []
        with closing(psycopg2.connect(self.db)) as session:
            cursor = session.cursor()
            for _ in range(16):
                cursor.execute(statement)
                cursor.execute("""select count(*) from pg_locks
                    where pid = pg_backend_pid() and locktype = 'relation'""")
                counts.append(cursor.fetchone()[0])
                session.rollback()
        return min(counts[7:])

    def test_sql_functions_lock_no_more_in_an_old_database(self):
        url, _ = self.enterContext(receiver({}))
        with node(self.db, "node.role=api") as (api, _):
            api.call("POST", "/v1/endpoints", endpoint(url))
        keyed = """select postrider.publish('acme', 'a.b', '{}'::text,
                                            key => 'k')"""
        sql(self.db, keyed)
        statements = [
            "select postrider.delivery_status_of(1)", keyed,
            """select postrider.publish_many(array['acme', 'acme'],
                 array['a.b', 'a.b'], array['{}', '{}'], keys => '{k,l}')""",
            """select postrider.publish('acme', 'a.b', '{}'::text,
                                        deliver_at => now() + '1 h');
               update postrider.scheduled_delivery set due_at = now();
               select 1 / postrider.release_scheduled(10)"""]
        fresh = [self.locks_of(one) for one in statements]
        sql(self.db, """
            select postrider.make_partition(parent, postrider.utc_day() - ago)
            from unnest(array['event', 'attempt']) as parent,
                 generate_series(2, 5) as ago""")
        self.assertEqual([self.locks_of(one) for one in statements], fresh)

    def test_delivery_does_not_lock_old_days(self):
        sql(self.db, """select postrider.make_partition(parent, '2020-01-02')
                        from unnest(array['event', 'attempt']) as parent""")
        url, received = self.enterContext(receiver({}))
        api, _ = self.enterContext(node(self.db))
        api.call("POST", "/v1/endpoints", endpoint(url))
        self.enterContext(closing(transaction(self.db, """lock table
            postrider.event_20200102, postrider.attempt_20200102,
            postrider.success_20200102""")))
        for count in 1, 2:
            sql(self.db, PUBLISH)
            poll(lambda count=count: len(received) == count)
        poll(lambda: not sql(self.db, "select from postrider.delivery"))


class Diagnosis(unittest.TestCase):
    def test_it_does_not_read_all_cancellations_of_an_endpoint(self):
        db = self.enterContext(installed())
        # Half are of one endpoint, but the planner expects the average.
        sql(db, """
            select postrider.make_partition('attempt', postrider.utc_day() - d)
            from generate_series(1, 60) as d;
            alter table postrider.attempt disable trigger note_late_attempt;
            insert into postrider.attempt (at, delivery, endpoint, event,
              duration_ms, partition, number, sent, final, outcome, reason,
              started_at, node)
            select now() - n * interval '250 s', n, greatest(n % 2 * n, 1),
                   gen_random_uuid(), 0, 1, 0, false, true, 'cancelled',
                   'endpoint_disabled', now(), 'n'
            from generate_series(1, 20000) as n;
            analyze postrider.attempt""")
        for call in ("failure_streak(1, '-infinity')",
                     "endpoint_losses(1, '-infinity', 100)"):
            self.assertLess(value(db, f"""
                select from postrider.{call};
                select sum(idx_tup_fetch + seq_tup_read)
                from pg_stat_xact_user_tables"""), 4000, call)

    def test_it_finds_an_old_streak_without_the_days_between(self):
        db = self.enterContext(installed())
        url, _ = self.enterContext(receiver({}))
        with node(db, "node.role=api") as (api, _):
            api.call("POST", "/v1/endpoints", endpoint(url))
        sql(db, """
            select postrider.make_partition('attempt', postrider.utc_day() - d)
            from generate_series(1, 45) as d;
            insert into postrider.attempt (at, delivery, endpoint, event,
              duration_ms, partition, number, status, sent, final, outcome,
              started_at, node)
            select at, 100 - ago, 1, gen_random_uuid(), 0, 1, number, status,
                   true, status = 200,
                   case status when 200 then 'succeeded' else 'failed' end,
                   at, 'n'
            from (values (44, 0, 500), (40, 0, 200), (38, 1, 501),
                         (35, 0, 502), (20, 0, 503), (9, 1, 504))
                   as given(ago, number, status),
                 lateral (select now() - ago * interval '24 h') as t(at)""")
        streak = """select extract(day from now() - began_at), status
                    from postrider.failure_streak(1, '-infinity')"""
        self.assertEqual(sql(db, streak), [(35, 504)])
        self.assertEqual(sql(db, f"""{streak};
            select postrider.utc_day() - right(relname, 8)::date
            from pg_stat_xact_user_tables
            where relname ~ '^attempt_[0-9]' and idx_scan > 0
              and right(relname, 8)
                  < to_char(postrider.utc_day() - 1, 'YYYYMMDD')
            order by 1"""), [(9,), (35,), (38,), (40,)])
        sql(db, FORGET + "; truncate postrider.day_trait", 50)
        self.assertEqual(sql(db, streak), [(35, 504)])


class Maintenance(unittest.TestCase):
    ATTEMPT = """
        insert into postrider.attempt (at, delivery, endpoint, event,
            duration_ms, partition, number, sent, final, outcome, started_at)
        values (now() - interval '5 d', 7, 1, gen_random_uuid(), 1, 1, 0, true,
                true, 'succeeded', now())"""

    def setUp(self):
        self.db = self.enterContext(installed())
        sql(self.db, "select postrider.make_partition('attempt', "
                     "postrider.utc_day() - 5)")
        self.day = value(self.db,
                         "select to_char(postrider.utc_day() - 5, 'YYYYMMDD')")

    def is_found(self):
        return bool(sql(self.db, "select from postrider.delivery_status_of(7)"))

    def days_behind(self):
        return value(self.db, "select postrider.utc_day() - 1 - upper(days) "
                              "from postrider.attempt_index")

    def test_a_day_is_not_indexed_while_a_transaction_writes_to_it(self):
        sql(self.db, FORGET, 6)
        # As if the row had been inserted on that day, unseen by the trigger.
        with closing(transaction(
                self.db, "set session_replication_role = replica;"
                         + self.ATTEMPT)) as writer:
            build_index(self.db)
            self.assertEqual(self.days_behind(), 4)
            writer.commit()
        self.assertTrue(self.is_found())
        build_index(self.db)
        self.assertEqual(self.days_behind(), 0)
        self.assertTrue(self.is_found())

    def test_late_rows_that_are_alike_consult_the_index_once(self):
        self.assertEqual(value(self.db, f"""{self.ATTEMPT};
            insert into postrider.attempt
            select a.* from postrider.attempt as a, generate_series(1, 50);
            select pg_stat_get_xact_tuples_fetched(
                     'postrider.attempt_block_pkey'::regclass)"""), 0)

    def test_a_late_row_is_found_after_its_like_was_rolled_back(self):
        sql(self.db, f"""begin; savepoint s; {self.ATTEMPT}; rollback to s;
                         {self.ATTEMPT}; commit""")
        self.assertTrue(self.is_found())

    def test_a_day_that_is_attached_again_is_found(self):
        sql(self.db, self.ATTEMPT)
        bounds = value(self.db, """select pg_get_expr(relpartbound, oid)
            from pg_class where relname = %s""", f"attempt_{self.day}")
        sql(self.db, f"""drop table postrider.success_{self.day};
            alter table postrider.attempt
              detach partition postrider.attempt_{self.day}""")
        build_index(self.db)
        self.assertEqual(sql(self.db, INDEX), [])
        sql(self.db, f"""alter table postrider.attempt
            attach partition postrider.attempt_{self.day} {bounds}""")
        self.assertTrue(self.is_found())

    def test_a_clock_that_was_set_back_hides_no_attempt(self):
        sql(self.db, FORGET, -30)
        sql(self.db, self.ATTEMPT.replace("'5 d'", "'0'"))
        self.assertTrue(self.is_found())
        build_index(self.db)
        self.assertEqual(self.days_behind(), 0)

    def test_two_nodes_index_the_days_of_an_upgraded_database(self):
        sql(self.db, self.ATTEMPT)
        sql(self.db, FORGET, 40)
        with node(self.db, "retention.every=1s"), node(
                self.db, "retention.every=1s", "node.name=second"):
            poll(lambda: self.days_behind() == 0)
        self.assertEqual(sql(self.db, INDEX), sql(self.db, TRUE_INDEX))


if __name__ == "__main__":
    unittest.main()
