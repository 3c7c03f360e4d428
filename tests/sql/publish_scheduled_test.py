"""deliver_at and expires_at in SQL, and the calls that existed before them."""
import itertools
import unittest
from contextlib import closing
from pathlib import Path

import psycopg2
from harness import database, migrated_database, sql
from psycopg2 import errors

MIGRATIONS = sorted(Path(__file__).parents[2].glob("store/migrations/*.sql"))
LATER = "now() + interval '1 h'"
ID = "'6f1f2a3e-0b7c-4d5e-8f90-a1b2c3d4e5f6'"
SETUP = f"""
    insert into postrider.tenant values ('42'), ({ID});
    insert into postrider.endpoint (public_id, tenant, partition, url)
    select gen_random_uuid(), id, 7, 'https://example.com/'
    from postrider.tenant where id <> 'postrider';
    insert into postrider.subscription
    select tenant, '*', id from postrider.endpoint"""


def calls():
    """Every combination of argument types, whether it resolves or not."""
    for tenant, kind, payload, key, headers in itertools.product(
            ("'42'", "'42'::text", "'42'::varchar", "42", f"{ID}::uuid"),
            ("'a'", "'a'::text", "'a'::varchar"),
            ("'1'", "'1'::text", "'1'::varchar", "'1'::bytea", "'1'::json",
             "'1'::jsonb"),
            ("", ", null", ", null::text", ", key => null::int",
             ", key => null::uuid"),
            ("", ", headers => null", ", headers => '{}'::jsonb",
             ", headers => '{}'::json")):
        yield f"publish({tenant}, {kind}, {payload}{key}{headers}"
    for tenants, types, payloads, keys in itertools.product(
            ("'{42}'", "array['42']", "array[42]"),
            ("'{a}'", "array['a']", "'{a}'::varchar[]"),
            ("'{1}'", "array['1']", "'{1}'::bytea[]", "'{1}'::jsonb[]"),
            ("", ", null", ", null::text[]", ", keys => null::uuid[]")):
        yield f"publish_batch({tenants}, {types}, {payloads}{keys}"


def resolving(db, candidates):
    found = []
    with closing(psycopg2.connect(db)) as connection:
        for call in candidates:
            try:
                connection.cursor().execute(f"explain select postrider.{call})")
                found.append(call)
            except psycopg2.ProgrammingError:
                connection.rollback()
    return found


class PublishScheduled(unittest.TestCase):
    def install(self):
        self.db = self.enterContext(migrated_database())
        sql(self.db, SETUP)

    def states(self):
        return [state for state, in sql(self.db, """
            select state from postrider.delivery_status order by delivery""")]

    def test_an_upgrade_keeps_calls_grants_and_dependent_views(self):
        self.db = self.enterContext(database())
        place = next(i for i, path in enumerate(MIGRATIONS)
                     if path.stem.endswith("_scheduling"))
        sql(self.db, "create schema postrider; "
                     "create table postrider.migration (version int)")
        for path in MIGRATIONS[:place]:
            sql(self.db, path.read_text())
        sql(self.db, SETUP + """;
            grant usage on schema postrider to pg_monitor;
            grant execute on all functions in schema postrider to pg_monitor;
            create view publishing as
            select * from postrider.publish_batch('{42}', '{a}', '{1}')""")
        before = resolving(self.db, calls())
        self.assertGreater(len(before), 1500)
        for path in MIGRATIONS[place:]:
            sql(self.db, path.read_text())
        self.assertEqual(resolving(self.db, before), before)
        sql(self.db, "table publishing")
        scheduled = [
            f"{call}, deliver_ats => array[{LATER}]" if "batch" in call
            else f"{call}, deliver_at => {LATER}" for call in before]
        sql(self.db, "set role pg_monitor;" + "".join(
            f"select postrider.{call});" for call in scheduled))
        self.assertEqual(self.states(),
                         ["queued"] + ["scheduled"] * len(before))

    def test_a_batch_mixes_times_and_a_repeat_schedules_nothing(self):
        self.install()
        for duplicate in False, True:
            rows = sql(self.db, f"""
                set role postrider_producer;
                select duplicate, deliveries from postrider.publish_batch(
                  '{{42,42,42}}', '{{a,a,a}}', '{{1,2,3}}', '{{a,b,c}}',
                  deliver_ats => array[null, {LATER}, '2020-01-01'],
                  expires_ats => array[{LATER}, null, null])""")
            self.assertEqual(rows, [(duplicate, 1)] * 3)
            self.assertEqual(self.states(), ["queued", "scheduled", "queued"])
        capped = sql(self.db, f"""
            select deadline < {LATER} from postrider.delivery order by id""")
        self.assertEqual(capped, [(True,), (False,)])

    def test_refusals(self):
        self.install()
        one = "select postrider.publish('42', 'a', '1', {})".format
        batch = ("select postrider.publish_batch('{{42,42}}', '{{a,a}}', "
                 "'{{1,2}}', {})").format
        for statement, message in (
                (one("deliver_at => 'infinity'"), "deliver_at: is out of"),
                (one("deliver_at => '-infinity'"), "deliver_at: is out of"),
                (one("expires_at => now() + '731 d'"), "expires_at: is out of"),
                (one("deliver_at => now(), expires_at => now()"), "not after"),
                (batch("deliver_ats => array[now()]"), "different lengths"),
                (batch("expires_ats => '{null,infinity}'"), "event 2: exp")):
            with self.assertRaisesRegex(errors.InvalidParameterValue, message):
                sql(self.db, statement)
        sql(self.db, """insert into postrider.node (id, name, migrations)
                        values (gen_random_uuid(), 'old', 65)""")
        with self.assertRaisesRegex(errors.ObjectNotInPrerequisiteState, "old"):
            sql(self.db, one(f"deliver_at => {LATER}"))
        sql(self.db, one("deliver_at => null"))
        self.assertEqual(self.states(), ["queued"])


if __name__ == "__main__":
    unittest.main()
