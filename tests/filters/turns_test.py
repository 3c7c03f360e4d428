"""The slow filters of commands and replays do not hold up other tenants."""
import json
import unittest
from contextlib import closing

import psycopg2
from filter_case import FilterCase
from harness import poll_equal, sql

# Ten values are compared with each of 30,000 elements.
COSTLY = {"tags": [0] * 30_000 + [1]}
# As if each filter used up the step's time, which must be short.
ONE_FILTER_A_STEP = """
alter function postrider.continue_filters rename to original;
create function postrider.continue_filters(
  bigint[], jsonpath[], text, jsonb, bytea, text, text, bigint[], bigint[],
  timestamptz) returns postrider.filter_progress language plpgsql as $$
begin
  assert $10 <= clock_timestamp() + interval '2 s';
  return postrider.original($1, $2, $3, $4, $5, $6, $7, $8, $9, '-infinity');
end $$"""
# Each step of a replay first waits for this lock.
HOLD_REPLAYS = "select pg_advisory_lock(7305452070)"


def wanting(value):
    return {"payload": {"tags": [value, *range(100, 109)]}}


class Turns(FilterCase):
    def test_a_command_gives_up_a_commit_that_has_a_work_limit(self):
        self.endpoint("one", wanting(1))
        self.endpoint("two", wanting(2))

        def ingest(payload, max_work):
            return sql(self.db, """
                select status, deliveries from postrider.ingest_events(
                  array[%s], '{a}', '{command}', array[%s], max_work => %s)""",
                       self.tenant, json.dumps(payload).encode(), max_work)[0]

        # Now they take no time, so only their estimated cost can stop them.
        sql(self.db, """update postrider.endpoint set filter_predicate = 'true'
                        where tenant = %s""", self.tenant)
        status, work = ingest(COSTLY, 4000)
        self.assertEqual((status, self.routed()), ("too_costly", {}))
        self.assertGreater(work, 4000)
        for max_work in 1_000_000, None:
            self.assertEqual(ingest(COSTLY, max_work), ("not_one_receiver", 2))

    def test_filters_continue_where_they_stopped(self):
        def step(endpoints, predicates, checked=None, rejected=None):
            return sql(self.db, """
                select * from postrider.continue_filters(
                  %s::int8[], %s::jsonpath[], 'a', null, '{}', 'command', null,
                  %s::int8[], %s::int8[], '-infinity')""",
                       endpoints, predicates, checked, rejected)[0]

        filters = [1, 2, 3], ["false", "true", "false"]
        self.assertEqual(step(*filters), (False, [1], [1]))
        self.assertEqual(step(*filters, [1], [1]), (False, [1, 2], [1]))
        self.assertEqual(step(*filters, [1, 2], [1]), (True, None, [1, 3]))
        # Endpoint 1 is gone, and 0 has got a filter.
        self.assertEqual(step([0, 2], ["false", "true"], [1, 2], [1]),
                         (True, None, [0]))

    def publish_unrouted(self, key, payload, kind):
        """The key is also its type."""
        sql(self.db, "select postrider.publish(%s, %s, %s::text, %s)",
            self.tenant, key, json.dumps(payload), key)
        sql(self.db, """update postrider.event set kind = %s
                        where tenant = %s and key = %s""",
            kind, self.tenant, key)

    def replay(self, tenant, **more):
        return self.api.call("POST", "/v1/replays", {
            "filter": {"tenant": tenant, "status": "missing", **more}})

    def await_operations(self):
        poll_equal(lambda: sql(self.db, """
            select from postrider.operation where state <> 'done'"""), [])

    def test_a_replay_divides_an_events_filters_among_its_steps(self):
        sql(self.db, ONE_FILTER_A_STEP)
        self.addCleanup(sql, self.db, """
            drop function postrider.continue_filters;
            alter function postrider.original rename to continue_filters""")
        for key, tags, kind in (("a", [1], "command"), ("b", [1, 2], "command"),
                                ("c", [1, 2], "event")):
            self.publish_unrouted(key, {"tags": tags}, kind)
        for name, value in ("one", 1), ("none", 3), ("two", 2):
            self.endpoint(name, wanting(value))
        self.assertIsNone(self.replay(self.tenant).get("total"))
        self.await_operations()
        self.assertEqual(self.routed(),
                         {"a": ["one"], "b": [], "c": ["one", "two"]})

    def test_a_replay_with_too_many_routes_for_one_step_misses_nothing(self):
        keys = [f"k{i}" for i in range(60)]
        for key in keys:
            self.publish_unrouted(key, {}, "event")
        sql(self.db, """
            with made as (
              insert into postrider.endpoint (public_id, tenant, url, partition)
              select gen_random_uuid(), %s, %s, 0
              from generate_series(1, 1000) returning tenant, id)
            insert into postrider.subscription (tenant, pattern, endpoint)
            select tenant, '*', id from made""", self.tenant, self.url)
        self.replay(self.tenant, endpoint=self.endpoint("last", None))
        self.await_operations()
        self.assertEqual(self.routed(), {key: ["last"] for key in keys})

    def test_tenants_take_turns_at_operations(self):
        busy = self.new_tenant()
        with closing(psycopg2.connect(self.db)) as holder:
            holder.cursor().execute(HOLD_REPLAYS)
            for tenant in [busy] * 4 + [self.tenant]:
                self.replay(tenant)
        self.await_operations()
        ended = sql(self.db, """
            select tenant from postrider.operation where tenant = any(%s)
            order by ended_at""", [busy, self.tenant])
        self.assertIn((self.tenant,), ended[:2])


if __name__ == "__main__":
    unittest.main()
