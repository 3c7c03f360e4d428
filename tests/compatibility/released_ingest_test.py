"""The released ways to publish return and store what they did in the latest
release, for seeded random events."""
import json
import random
import unittest
from datetime import datetime, timedelta, timezone

import psycopg2

from harness import database, migrated_database, sql
from releases import LATEST, ROOT

START = datetime.now(timezone.utc)
KINDS = dict(
    tenant="text", type="text", kind="text", payload="bytea", key="text",
    fingerprint="bytea", content_type="text", headers="jsonb",
    ordering_key="text", correlation_id="text", producer="text",
    schema_version="text", traceparent="text", occurred_at="timestamptz",
    deliver_at="timestamptz", expires_at="timestamptz", endpoint_ids="text",
    immediate="boolean")
RESULT = "select status, deliveries, event is null from postrider."
PUBLISHED = "select duplicate, deliveries from postrider."
STORED = [
    # A column that the release lacks must stay null.
    """select jsonb_strip_nulls(to_jsonb(e)) - 'id' from postrider.event e
       order by correlation_id""",
    """select correlation_id,
              to_jsonb(d) - '{event,deadline,due_at}'::text[],
              deadline = expires_at, deadline > now() + interval '1 day',
              due_at <= now(), isfinite(due_at)
       from postrider.delivery d left join postrider.event e on e.id = d.event
       order by d.id""",
    """select correlation_id,
              jsonb_strip_nulls(to_jsonb(s)) - '{event,owner}'::text[]
       from postrider.scheduled_delivery s
       left join postrider.event e on e.id = s.event order by s.id""",
    """select correlation_id, to_jsonb(a) - '{event,at,started_at}'::text[]
       from postrider.attempt a left join postrider.event e on e.id = a.event
       order by a.delivery""",
    """select correlation_id, endpoint, reason
       from postrider.uncounted_outcome u
       left join postrider.event e on e.id = u.event order by 1, 2""",
    """select k.tenant, k.key, fingerprint::text, correlation_id
       from postrider.event_key k left join postrider.event e on e.id = k.event
       order by 1, 2"""]
ENDPOINTS = """
insert into postrider.tenant values ('one'), ('many'), ('none');
insert into postrider.endpoint (public_id, tenant, uid, partition, url, max_age,
                                ordering_key, ordering, filter_predicate)
select gen_random_uuid(), case n when 0 then 'one' else 'many' end, 'e' || n, n,
       'https://example.com/', interval '1 h' * (1 + n % 2 * 99),
       (array['endpoint', 'event', 'json:/n'])[1 + n % 3],
       case n % 5 when 4 then 'strict' else 'none' end,
       case n % 7 when 1 then '$.n > 0'::jsonpath end
from generate_series(0, 12) as n;
insert into postrider.subscription
select tenant, (array['a.*', 'a/b', '*'])[1 + partition % 3], id
from postrider.endpoint;
insert into postrider.endpoint_health (endpoint, partition, state)
select id, partition, (array['degraded', 'disabled'])[1 + partition % 2]
from postrider.endpoint where partition in (2, 3, 7, 10)"""


def arrays(events, count):
    """The first arguments of the released batch functions, and their values."""
    names = list(KINDS)[:count]
    return (", ".join(f"%s::{KINDS[name]}[]" for name in names),
            [[event.get(name) for event in events] for name in names])


class ReleasedIngest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.current = cls.enterClassContext(migrated_database())
        cls.released = cls.enterClassContext(database())
        sql(cls.released, "create schema postrider;"
                          "create table postrider.migration ()")
        paths = sorted(ROOT.glob("store/migrations/*.sql"))
        for path in paths[:LATEST.schema]:
            sql(cls.released, path.read_text("utf-8"))
        for db in cls.current, cls.released:
            sql(db, ENDPOINTS)
        cls.numbers = iter(range(100_000))

    def setUp(self):
        self.dice = random.Random(self.id().rpartition(".")[2])
        self.seen = set()

    def event(self, types=("a.b", "a.b a/b", "c")):
        pick = self.dice.choice
        hours = pick([None, None, -2, 5]), pick([None, None, 6, 300, 4])
        return {
            "tenant": pick(["one", "many", "many", "many", "none", "unknown"]),
            "type": pick(types), "kind": pick(4 * ["event"] + ["command"]),
            "payload": json.dumps({"n": pick([0, 1])}).encode(),
            "key": pick([None, f"{self.id()}{self.dice.randrange(9)}"]),
            "fingerprint": pick([None, b"same"]),
            "ordering_key": pick([None, "k"]),
            "correlation_id": f"{next(self.numbers):05}",
            "endpoint_ids": pick([None, None, "e0", "e5,e2,e3,e5", "e4,no"]),
            "immediate": pick([False, True]),
            **{name: offset and START + timedelta(hours=offset)
               for name, offset in zip(("deliver_at", "expires_at"), hours)}}

    def batches(self):
        return ([self.event() for _ in range(size)] for size in (1, 2, 60, 30))

    def compare(self, statement, values):
        results = []
        # A call that fails may draw more ids in one database than in the other.
        first_id = next(self.numbers) * 1000 + 1
        for db in self.current, self.released:
            sql(db, "select setval('postrider.delivery_id', %s)", first_id)
            try:
                results.append(sql(db, statement, *values))
            except psycopg2.Error as error:
                results.append([(error.pgcode, error.diag.message_primary)])
        self.assertEqual(*results, (statement, values))
        self.seen.update(row[0] for row in results[0])

    def tearDown(self):
        for query in STORED:
            self.assertEqual(sql(self.current, query),
                             sql(self.released, query), query)

    def add_older_node(self, schema):
        for db in self.current, self.released:
            sql(db, """
                insert into postrider.node (id, name, migrations, lease_ms)
                values (gen_random_uuid(), 'old', %s, 3600000)""", schema)
            self.addCleanup(sql, db, "delete from postrider.node")

    def ingest(self, function, count, more=""):
        for events in self.batches():
            arguments, values = arrays(events, count)
            self.compare(f"{RESULT}{function}({arguments}{more}) "
                         "order by ordinal", values)

    def test_the_functions_of_nodes(self):
        self.ingest("ingest", 14)
        self.ingest("ingest_scheduled", 16)
        self.ingest("ingest_directed", 18)
        self.ingest("ingest_rows", 14, ", true, false")
        self.ingest("ingest_rows", 14, ", true, true")
        for event in (self.event() for _ in range(40)):
            names = list(KINDS)[:14]
            self.compare(f"{RESULT}ingest_one({', '.join(14 * ['%s'])})",
                         [event.get(name) for name in names])
        self.assertEqual(self.seen, {
            "accepted", "duplicate", "key_conflict", "unknown_tenant",
            "not_one_receiver", "unknown_endpoint", "deferred"})
        for query in STORED:
            self.assertTrue(sql(self.current, query), query)

    def test_endpoints_that_are_appended_to_a_type(self):
        types = "a.b", "a.b  @{1}", "c a/b @{3,4,6,99}", "c  @{}"
        for function, count, more in (
                ("ingest", 14, ""), ("ingest_scheduled", 16, ""),
                ("ingest_rows", 14, ", true, true")):
            for size in 1, 3, 40:
                arguments, values = arrays(
                    [self.event(types) for _ in range(size)], count)
                self.compare(f"{RESULT}{function}({arguments}{more}) "
                             "order by ordinal", values)
        self.assertLessEqual({"accepted", "not_one_receiver", "deferred"},
                             self.seen)

    def test_while_older_nodes_run(self):
        for schema in 80, 36:
            self.add_older_node(schema)
            self.ingest("ingest_scheduled", 16)
            self.ingest("ingest_directed", 18)
            for _ in range(15):
                self.publish(self.event(["a.b"]) | {
                    "tenant": "many", "kind": "event", "key": None,
                    "expires_at": None})
        self.assertLessEqual({"older_node", "55000", False}, self.seen)

    def publish(self, event):
        chosen = (event["endpoint_ids"] or "e1").split(",")
        event = event | {"endpoint_ids": chosen}
        names = ["tenant", "type", "payload", "key", "kind", "ordering_key",
                 "correlation_id", "deliver_at", "expires_at"]
        for function, more in ("publish", []), ("publish_to", ["endpoint_ids"]):
            arguments = ", ".join(f"{name} => %s" for name in names + more)
            event["correlation_id"] += "+"
            self.compare(f"{PUBLISHED}{function}({arguments})",
                         [event[name] for name in names + more])

    def test_the_functions_of_producers(self):
        for _ in range(60):
            event = self.event(["a.b", "c"])
            self.publish(event)
            if event["key"]:
                self.publish(event)
        names = ["tenant", "type", "payload", "key", "correlation_id",
                 "deliver_at", "expires_at"]
        arguments = ", ".join(f"{name}s => %s::{KINDS[name]}[]"
                              for name in names)
        for size in 10 * [1, 2, 5]:
            events = [self.event(["a.b", "c"]) for _ in range(size)]
            self.compare(f"{PUBLISHED}publish_many({arguments})",
                         [[event[name] for event in events] for name in names])
        self.assertEqual(self.seen, {False, True, "22023", "23503", "23505",
                                     "23514"})

    def test_times_that_are_out_of_range(self):
        for name in "deliver_at", "expires_at":
            for time in "infinity", "-infinity", "294000-01-01":
                for call in (f"publish('many', 'a.b', '1', {name} => %s)",
                             "publish_many('{many}', '{a.b}', '{1}', "
                             f"{name}s => array[%s::timestamptz])"):
                    self.compare(PUBLISHED + call, [time])
        self.assertEqual(self.seen, {"22023"})

    def test_routes(self):
        tenants = ["many", "one", "many", "none", "unknown", "many", "many"]
        types = ["a.b", "a.b", "a.b a/b", "c", "c", "a.b", "c  @{3,6}"]
        self.compare("""
            set search_path = postrider;
            select (to_jsonb(r) - 'deadlines')::text,
                   array(select unnest(deadlines) - now())
            from batch_routes(%s, %s, '{1,2,3,4,5,1,7}') as r""",
                     [tenants, types])
        self.compare("""
            set search_path = postrider;
            select r::text from routes(%s, %s) as r order by 1""",
                     [tenants, types])
        self.assertGreater(len(self.seen), 20)

    def test_a_schedule_that_is_applied_afterwards(self):
        for event in (self.event() for _ in range(20)):
            self.compare("""
                select postrider.schedule_published(
                  array[event], array[%s::timestamptz], array[%s::timestamptz])
                from postrider.publish('many', 'a.b', '{}',
                                       correlation_id => %s)
                """, [event[name] for name in
                      ("deliver_at", "expires_at", "correlation_id")])
        self.assertEqual(self.seen, {"", "22023"})


if __name__ == "__main__":
    unittest.main()
