"""A batch stores and returns what its events would, ingested one by one."""
import itertools
import json
import random
import unittest

import psycopg2

from harness import migrated_database, sql

TYPES = ["a", "a.b", "a.b.c", "d", "unwanted"]
COLUMNS = ["text", "text", "text", "bytea", "text", "bytea", "text", "jsonb",
           "text", "text", "text", "text", "text", "timestamptz"]
ONE = ", ".join(f"%s::{kind}" for kind in COLUMNS)
MANY = ", ".join(f"%s::{kind}[]" for kind in COLUMNS)
RESULT = "select status, deliveries, event is null from"
STORED = [
    """select correlation_id, tenant, type, kind, key, deliveries,
              payload::text, first_delivery is null
       from postrider.event order by 1""",
    """select e.correlation_id, d.endpoint, d.partition, d.stream, d.state,
              d.size, d.due_at::text, d.deadline > now() + interval '1 day',
              d.id between e.first_delivery and e.last_delivery
       from postrider.delivery d
       left join (table postrider.event offset 0) e on e.id = d.event
       order by d.id""",
    """select e.correlation_id, a.endpoint, a.partition, a.outcome, a.reason,
              a.delivery between e.first_delivery and e.last_delivery
       from postrider.attempt a
       left join (table postrider.event offset 0) e on e.id = a.event
       order by 1, 2""",
    """select k.tenant, k.key, k.fingerprint::text, e.correlation_id
       from postrider.event_key k
       left join (table postrider.event offset 0) e on e.id = k.event
       order by 1, 2"""]


def add_endpoints(db, dice):
    sql(db, "insert into postrider.tenant values ('one'), ('many'), ('none')")
    for number, tenant in enumerate(["one"] + ["many"] * 12):
        (endpoint,), = sql(
            db, """insert into postrider.endpoint (
                     public_id, tenant, partition, url, ordering_key, max_age,
                     filter_predicate)
                   values (gen_random_uuid(), %s, %s, 'https://example.com/',
                           %s, %s, %s) returning id""",
            tenant, number,
            dice.choice(["endpoint", "event", "header:x-k", "json:/n"]),
            dice.choice(["1 h", "4 days"]),
            dice.choice([None, None, "$.n > 0", "$.n == 1"]))
        for pattern in dice.sample(["a", "a.*", "a.b.*", "a.b", "d"], 2):
            sql(db, "insert into postrider.subscription values (%s, %s, %s)",
                tenant, pattern, endpoint)
        if number % 4 > 1:
            sql(db, """insert into postrider.endpoint_health
                         (endpoint, partition, state) values (%s, %s, %s)""",
                endpoint, number, "degraded" if number % 2 else "disabled")


def make_event(dice, number):
    return [dice.choice(["one", "many", "many", "none", "unknown"]),
            dice.choice(TYPES), dice.choice([None, "event", "command"]),
            json.dumps({"n": dice.randrange(3)}).encode(),
            dice.choice([None, f"key{dice.randrange(12)}"]),
            dice.choice([None, b"same"]), None,
            dice.choice([None, '[{"name": "X-K", "value": "v"}]']),
            dice.choice([None, "k1", "k2"]), f"{number:04}",
            None, None, None, None]


class IngestBatch(unittest.TestCase):
    def setUp(self):
        self.batched = self.enterContext(migrated_database())
        self.single = self.enterContext(migrated_database())
        for db in self.batched, self.single:
            add_endpoints(db, random.Random(1))

    def test_random_batches_match_single_events(self):
        dice = random.Random(2)
        numbers = iter(range(10_000))
        statuses = set()
        for size in 1, 2, 3, 5, 120, 40, 2, 60:
            events = [make_event(dice, next(numbers)) for _ in range(size)]
            expected = [
                sql(self.single,
                    f"{RESULT} postrider.ingest_one({ONE}, false, null)",
                    *event)[0]
                for event in events]
            results = sql(
                self.batched,
                f"{RESULT} postrider.ingest_events({MANY}) order by ordinal",
                *map(list, zip(*events, strict=True)))
            self.assertEqual(results, expected)
            statuses.update(status for status, _, _ in results)
        self.assertEqual(statuses, {"accepted", "duplicate", "key_conflict",
                                    "unknown_tenant", "not_one_receiver"})
        self.expect_same_rows()

    def test_a_lone_endpoint_in_every_state(self):
        # Without the ids, which Citus draws differently, and the time left.
        told = "select status, deliveries, made[:][3:5] from postrider."
        for number, settings in enumerate(itertools.product(
                ["endpoint", "event", "json:/n"],
                [None, "$.n == 1", "$.n == 2"],
                ["healthy", "degraded", "disabled"], [None, "k"])):
            *settings, state, ordering_key = settings
            for db in self.batched, self.single:
                sql(db, """
                    update postrider.endpoint
                    set ordering_key = %s, filter_predicate = %s
                    where tenant = 'one';
                    insert into postrider.subscription
                    select tenant, 'lone', id from postrider.endpoint
                    where tenant = 'one' on conflict do nothing;
                    delete from postrider.endpoint_health;
                    insert into postrider.endpoint_health
                      (endpoint, partition, state)
                    select id, partition, %s from postrider.endpoint""",
                    *settings, state)
            event = ["one", "lone", None, b'{"n": 1}', f"key{number}", None,
                     None, None, ordering_key, f"{number:04}", *[None] * 4]
            self.assertEqual(
                sql(self.single, f"{told}ingest_one({ONE}, true, null)",
                    *event),
                sql(self.batched, f"{told}ingest_events({MANY}, true)",
                    *([value] for value in event)))
        self.expect_same_rows()

    def test_routes_that_were_found_earlier_replace_the_lookup(self):
        dice = random.Random(3)
        events = [make_event(dice, number) for number in range(80)]
        columns = list(map(list, zip(*events, strict=True)))
        (routes,), = sql(self.batched,
                         "select postrider.route_events(%s, %s)::text",
                         *columns[:2])
        sql(self.batched, "delete from postrider.subscription")
        self.assertEqual(
            sql(self.batched,
                f"{RESULT} postrider.ingest_events({MANY}, routes => %s)",
                *columns, routes),
            sql(self.single, f"{RESULT} postrider.ingest_events({MANY})",
                *columns))
        self.expect_same_rows()
        # Ignoring `endpoint_ids` would send an event to all subscribers.
        for size, endpoint_ids in (80, ["e"] * 80), (79, None):
            with self.assertRaisesRegex(psycopg2.Error, "routes: "):
                sql(self.batched, f"""
                    {RESULT} postrider.ingest_events(
                      {MANY}, routes => %s, endpoint_ids => %s)""",
                    *(column[:size] for column in columns), routes,
                    endpoint_ids)

    def expect_same_rows(self):
        for query in STORED:
            rows = sql(self.batched, query)
            self.assertTrue(rows, query)
            self.assertEqual(rows, sql(self.single, query), query)


if __name__ == "__main__":
    unittest.main()
