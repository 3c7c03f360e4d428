"""Filtered lists skip the days without matches, and still find everything."""
import unittest
from contextlib import ExitStack, closing

from fixtures import installed, transaction, value
from harness import node, poll, poll_equal, receiver, sql
from old_history import DAYS, add_history, finish_indexing, pages

TRAITS = """select scope, trait, days * datemultirange(daterange(null, %s))
            from postrider.day_trait
            where lower(days) < %s and trait not like 'letter %%'
            order by 1, 2"""

# An event and a delivery that ended on the same day, as any release writes it.
ENDED = """
with made as (
  insert into postrider.event (id, tenant, kind, type, content_type, payload,
                               first_delivery, last_delivery, deliveries)
  select (left(postrider.uuid_at(now() - %(ago)s * interval '24 h')::text, 14)
          || '7000-8000-' || right(md5(random()::text), 12))::uuid,
         %(tenant)s, 'event', %(type)s, 'application/json', '"needle"',
         %(id)s, %(id)s, 1
  returning id, tenant)
insert into postrider.attempt (at, delivery, endpoint, event, duration_ms,
    partition, number, status, sent, final, outcome, reason, started_at, node)
select now() - %(ago)s * interval '24 h', %(id)s, e.id, made.id, 5,
       e.partition, 0, %(status)s, true, true, 'failed', 'rejected', now(), 'n'
from made join postrider.endpoint as e using (tenant)"""

# The dead letter was retried later, with success.
RETRIED = """
insert into postrider.attempt (at, delivery, endpoint, event, duration_ms,
    partition, number, status, sent, final, outcome, started_at, node)
select at + interval '168 h', delivery, endpoint, event, 5, partition, 1, 200,
       true, true, 'succeeded', at, node
from postrider.attempt where delivery = %s"""

REPLAYED = """
insert into postrider.replayed (event, endpoint, delivery)
select event, endpoint, delivery + 1
from postrider.attempt where delivery = %s"""


def add_dead_letter(db, tenant, ago, status=418, type="rare.one"):
    """Returns its id, which is among those that the history has on that day."""
    delivery = (DAYS - ago) * 7500 + status
    sql(db, ENDED % {"ago": ago, "id": delivery, "status": status,
                     "tenant": f"'{tenant}'", "type": f"'{type}'"})
    return delivery


def index_events(db):
    finish_indexing(db, "index_events()")


def index_attempts_again(db):
    sql(db, """
        update postrider.attempt_index
        set days = daterange(null, postrider.utc_day() - %s);
        truncate postrider.day_trait""", DAYS + 1)
    finish_indexing(db, "index_attempts(1)")
    index_events(db)


def search(api, **scope):
    rows, more = [], {}
    while True:
        page = api.call("POST", "/v1/events/search", {
            "text": "needle", "limit": 2, **scope, **more})
        rows += page["data"]
        more = {"cursor": page["next_cursor"]}
        if not more["cursor"]:
            return rows


class Lists(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = cls.enterClassContext(ExitStack())
        cls.db = stack.enter_context(installed())
        cls.api, _ = stack.enter_context(node(cls.db, "node.role=api"))
        cls.url, _ = stack.enter_context(receiver({}))
        # A new tenant does not own the events that are older than itself.
        for tenant in "rare", "idle", "late", "after", "new", "mended":
            sql(cls.db, "select postrider.ensure_tenant(%s)", tenant)
        cls.busy, _ = add_history(cls.db, cls.api, cls.url)
        cls.rare = cls.add_endpoint("rare")
        cls.idle = cls.add_endpoint("idle")
        for ago in 4, 6, 17, 19, 20, 22:
            add_dead_letter(cls.db, "rare", ago)
        sql(cls.db, RETRIED, add_dead_letter(cls.db, "rare", 21))
        index_events(cls.db)

    @classmethod
    def add_endpoint(cls, tenant):
        return cls.api.call("POST", "/v1/endpoints", {
            "tenant": tenant, "url": cls.url, "types": ["old.*"]})["id"]

    def rows(self, path):
        return pages(self.api, f"/v1/{path}&limit=4")

    def read_everything(self):
        found = {"search": search(self.api, tenant="rare")}
        for path in (
                *(f"{kind}?{query}"
                  for kind in ("deliveries", "attempts", "dead-letters")
                  for query in ("tenant=rare", f"endpoint={self.rare}",
                                "code=418", "code_class=4xx", "type=rare.*",
                                "error=http_4xx", "reason=rejected",
                                "tenant=acme&code=502")),
                "deliveries?state=succeeded&tenant=rare",
                "deliveries?state=retrying&code=500",
                "attempts?outcome=failed&tenant=rare", "events?tenant=rare",
                "events?type=rare.*", "events?tenant=acme&type=a.b"):
            found[path] = self.rows(path)
            self.assertTrue(found[path], path)
        for path in (
                "dead-letters/summary?tenant=rare",
                "dead-letters/summary?type=a.b",
                "dead-letters/summary?code=418&examine=3",
                "dead-letters/summary?examine=20",
                *(f"endpoints/{one}/missed{query}"
                  for one in (self.rare, self.busy)
                  for query in ("", "?examine=4",
                                "?examine=30&until=2100-01-01T00:00:00Z"))):
            found[path] = self.api.call("GET", f"/v1/{path}")
        return found

    def test_results_are_the_same_without_the_index(self):
        indexed = self.read_everything()
        self.assertEqual(len(indexed["dead-letters?code=418"]), 6)
        self.assertEqual(
            indexed["dead-letters/summary?tenant=rare"]["count"], 6)
        self.assertEqual(indexed[f"endpoints/{self.rare}/missed"]["count"], 6)
        self.assertEqual(len(indexed["search"]), 7)
        index_attempts_again(self.db)
        self.assertEqual(self.read_everything(), indexed)
        for table in "attempt_index", "day_trait":
            sql(self.db, f"""create table saved_{table} as
                table postrider.{table}; truncate postrider.{table}""")
            self.addCleanup(sql, self.db, f"""insert into postrider.{table}
                table saved_{table}; drop table saved_{table}""")
        self.assertEqual(self.read_everything(), indexed)

    def test_the_job_and_the_trigger_find_the_same_traits(self):
        end = value(self.db, "select upper(days) from postrider.attempt_index")
        index_events(self.db)
        noted = sql(self.db, TRAITS, end, end)
        index_attempts_again(self.db)
        self.assertGreater(len(noted), 40)
        self.assertEqual(sql(self.db, TRAITS, end, end), noted)

    def test_rows_that_enter_an_indexed_day_are_found(self):
        late = self.add_endpoint("late")
        add_dead_letter(self.db, "late", 9, 507, "late.one")
        for path in ("events?tenant=late", "events?type=late.one",
                     "deliveries?code=507", f"attempts?endpoint={late}",
                     "dead-letters?tenant=late"):
            self.assertEqual(len(self.rows(path)), 1, path)

    def test_a_day_of_events_that_was_replaced_is_read_again(self):
        self.add_endpoint("after")
        day = value(self.db, "select postrider.utc_day() - 8")
        indexed = f"""select is_indexed from postrider.event_days()
                      where day = '{day}'"""
        self.assertFalse(value(self.db, f"""
            select postrider.begin_day_copy('{day}');
            insert into postrider.copy_of_event_{day:%Y%m%d}
              table postrider.event_{day:%Y%m%d};
            select postrider.swap_day_copy(
              '{day}', postrider.day_copy_state('{day}'), '');
            {indexed}"""))
        add_dead_letter(self.db, "after", 8, 508, "after.one")
        self.assertEqual(len(self.rows("events?tenant=after")), 1)
        index_events(self.db)
        self.assertTrue(value(self.db, indexed))
        self.assertEqual(len(self.rows("events?tenant=after")), 1)

    def test_days_without_matches_are_not_locked(self):
        day = value(self.db, "select postrider.utc_day() - 11")
        self.enterContext(closing(transaction(self.db, f"""lock table
            postrider.event_{day:%Y%m%d}, postrider.attempt_{day:%Y%m%d},
            postrider.success_{day:%Y%m%d}""")))
        for tenant, endpoint, events in (("rare", self.rare, 7),
                                         ("idle", self.idle, 0)):
            self.assertEqual(len(search(self.api, tenant=tenant)), events)
            for path in (f"events?tenant={tenant}",
                         f"deliveries?tenant={tenant}",
                         f"deliveries?endpoint={endpoint}"):
                self.assertEqual(len(self.rows(path)), events, path)
            self.assertEqual(bool(self.rows(f"attempts?tenant={tenant}")),
                             events > 0)
        for path in (f"endpoints/{self.idle}/missed",
                     "dead-letters/summary?tenant=idle",
                     "dead-letters/summary?examine=2"):
            self.assertTrue(self.api.call("GET", f"/v1/{path}"))
        for path in ("dead-letters?tenant=idle", "deliveries?code=404",
                     "deliveries?state=queued", "attempts?error=dns_failure",
                     "events?type=no.such"):
            self.assertEqual(self.rows(path), [], path)

    def test_days_whose_dead_letters_were_sent_again_are_not_locked(self):
        self.add_endpoint("mended")
        add_dead_letter(self.db, "mended", 25, 510)
        for ago in 3, 5:
            sql(self.db, REPLAYED, add_dead_letter(self.db, "mended", ago, 510))
        sql(self.db, RETRIED.replace("168 h", "1 s"),
            add_dead_letter(self.db, "mended", 5, 511))
        index_attempts_again(self.db)
        self.assertEqual(len(self.rows("deliveries?tenant=mended")), 4)
        day = value(self.db, "select postrider.utc_day() - 5")
        self.enterContext(closing(transaction(
            self.db, f"lock table postrider.attempt_{day:%Y%m%d}")))
        for query in "tenant=mended", "code=510":
            self.assertEqual(len(self.rows(f"dead-letters?{query}")), 1)

    def test_days_before_the_first_event_of_a_type_are_not_locked(self):
        self.add_endpoint("new")
        add_dead_letter(self.db, "new", 3, 509, "new.one")
        day = value(self.db, "select postrider.utc_day() - 16")
        self.enterContext(closing(transaction(
            self.db, f"lock table postrider.attempt_{day:%Y%m%d}")))
        for kind in "attempts", "deliveries", "dead-letters":
            self.assertEqual(len(self.rows(f"{kind}?type=new.*")), 1, kind)
            self.assertEqual(self.rows(f"{kind}?type=no.such"), [], kind)


class QuietTenant(unittest.TestCase):
    def test_a_search_by_its_deliveries_skips_the_days_of_others(self):
        db = self.enterContext(installed())
        api, _ = self.enterContext(node(db, "node.role=api"))
        url, _ = self.enterContext(receiver({}))
        sql(db, "select postrider.ensure_tenant('quiet')")
        add_history(db, api, url)
        api.call("POST", "/v1/endpoints",
                 {"tenant": "quiet", "url": url, "types": ["old.*"]})
        for ago in 19, 20:
            add_dead_letter(db, "quiet", ago)
        index_events(db)
        # So many events of others make the search follow deliveries.
        sql(db, """
            insert into postrider.event (id, tenant, kind, type, content_type,
                                         payload, deliveries)
            select postrider.uuid_at(now() - n * interval '1 ms'), 'acme',
                   'event', 'a.b', 'text/plain', '', 0
            from generate_series(1, 21000) as n""")
        day = value(db, "select postrider.utc_day() - 11")
        self.enterContext(closing(transaction(db, f"""lock table
            postrider.event_{day:%Y%m%d}, postrider.attempt_{day:%Y%m%d}""")))
        self.assertEqual(len(search(api, tenant="quiet")), 2)


class RecentDeliveries(unittest.TestCase):
    def test_a_replay_just_before_them_leads_to_no_older_days(self):
        db = self.enterContext(installed())
        api, _ = self.enterContext(node(db, "node.role=api"))
        url, _ = self.enterContext(receiver({}))
        api.call("POST", "/v1/endpoints",
                 {"tenant": "acme", "url": url, "types": ["old.*"]})
        sql(db, """select postrider.make_partition(t, postrider.utc_day() - ago)
                   from unnest(array['event', 'attempt']) as t,
                        generate_series(1, %s) as ago""", DAYS)
        ids = [add_dead_letter(db, "acme", ago) for ago in range(DAYS)]
        sql(db, """
            with replay as (
              insert into postrider.attempt (at, delivery, endpoint, event,
                duration_ms, partition, number, sent, final, outcome,
                started_at)
              select now() - interval '241 h', %s, endpoint, event, 5,
                     partition, 0, true, true, 'succeeded', now()
              from postrider.attempt where delivery = %s returning *)
            insert into postrider.replayed (event, endpoint, delivery)
            select event, endpoint, delivery from replay""",
            ids[10] - 1, ids[-1])
        since = value(db, "select postrider.rfc3339(now() - interval '241 h')")
        day = value(db, "select postrider.utc_day() - 16")
        self.enterContext(closing(transaction(
            db, f"lock table postrider.attempt_{day:%Y%m%d}")))
        self.assertEqual(
            len(pages(api, f"/v1/deliveries?limit=99&since={since}")), 11)


class RetriedDeadLetter(unittest.TestCase):
    def test_it_does_not_count_when_its_day_is_read_for_another(self):
        db = self.enterContext(installed())
        api, _ = self.enterContext(node(db, "node.role=api"))
        url, _ = self.enterContext(receiver({}))
        api.call("POST", "/v1/endpoints",
                 {"tenant": "acme", "url": url, "types": ["old.*"]})
        sql(db, """select postrider.make_partition(t, postrider.utc_day() - ago)
                   from unnest(array['event', 'attempt']) as t,
                        generate_series(1, 9) as ago""")
        # The first two have neighbouring ids, so their days are read together.
        for ago, delivery in (8, 1), (7, 2), (7, 9000):
            sql(db, ENDED % {"ago": ago, "id": delivery, "status": 400,
                             "tenant": "'acme'", "type": "'a.b'"})
        sql(db, REPLAYED, 2)
        sql(db, RETRIED.replace("168 h", "24 h"), 9000)
        index_attempts_again(db)
        self.assertEqual(len(api.call("GET", "/v1/dead-letters")["data"]), 1)
        self.assertEqual(
            api.call("GET", "/v1/dead-letters/summary")["count"], 1)


class DeletedEndpoints(unittest.TestCase):
    def test_the_list_of_endpoints_does_not_pass_them(self):
        db = self.enterContext(installed())
        sql(db, """
            select postrider.ensure_tenant('acme');
            insert into postrider.endpoint (public_id, tenant, partition, url,
                                            deleted_at)
            select gen_random_uuid(), 'acme', 0, 'https://example.com/',
                   case when n > 3000 then now() end
            from generate_series(1, 4000) as n;
            analyze postrider.endpoint""")
        with node(db, "node.role=api") as (api, _):
            for _ in range(50):
                self.assertEqual(
                    len(api.call("GET", "/v1/endpoints?limit=5")["data"]), 5)
        # A backend reports its counts when it exits.
        poll(lambda: not sql(db, """select from pg_stat_activity
            where datname = current_database()
              and application_name like 'postrider %%'"""))
        # The insert and the node's start each read all 4,000.
        self.assertLess(value(db, """select seq_tup_read + idx_tup_fetch
            from pg_stat_user_tables where relname = 'endpoint'"""), 20_000)


class Maintenance(unittest.TestCase):
    def test_a_node_indexes_events_and_forgets_dropped_days(self):
        db = self.enterContext(installed())
        sql(db, """
            select postrider.make_partition('event', postrider.utc_day() - ago)
            from unnest(array[4, 5]) as ago;
            insert into postrider.event (id, tenant, kind, type, content_type,
                                         payload, deliveries)
            select postrider.uuid_at(now() - ago * interval '24 h'), 't' || ago,
                   'event', 'a.b', 'text/plain', '', 0
            from unnest(array[4, 5]) as ago""")

        def oldest():
            return sql(db, """select scope, postrider.utc_day() - lower(days)
                from postrider.day_trait where trait = 'type a.b' order by 1""")

        with node(db, "retention.every=1s"):
            poll_equal(oldest, [("", 5), ("tenant t4", 4), ("tenant t5", 5)])
            day = value(db, "select postrider.utc_day() - 5")
            sql(db, f"drop table postrider.event_{day:%Y%m%d}")
            poll_equal(oldest, [("", 4), ("tenant t4", 4)])


if __name__ == "__main__":
    unittest.main()
