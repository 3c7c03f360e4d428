"""Maintenance tasks on running nodes: turns, lag, a full disk, held DDL."""
import json
import tempfile
import unittest
from pathlib import Path

import harness
from fixtures import EVENT, installed, metric, run, value
from harness import node, poll, sql

OLD_DAY = "select postrider.make_partition('event', postrider.utc_day() - 10)"
OLD_KEYS = """
    insert into postrider.event_key
    select 'acme', n, gen_random_uuid(), '',
           now() - interval '40 d' + n * interval '1 ms'
    from generate_series(1, %s) as n"""
KEYS = "select count(*) from postrider.event_key"
HAS_OLD_DAY = """select to_regclass('postrider.' || postrider.partition_name(
    'event', postrider.utc_day() - 10)) is not null"""


def lag(admin, task):
    return metric(admin, f'postrider_maintenance_lag_seconds{{task="{task}"}}')


class Maintenance(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(installed())
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.file = Path(folder, "postrider.toml")

    def configure(self, **retention):
        self.file.write_text(f"""
            api.listen = '127.0.0.1:0'
            api.key_file = '{harness.API_KEY}'
            admin.listen = '127.0.0.1:0'
            storage.secret_key_file = '{harness.MASTER_KEY}'
            [retention]
            """ + "\n".join(f"{k} = '{v}'" for k, v in retention.items()))

    def start(self, **retention):
        self.configure(**retention)
        self.api, self.admin = self.enterContext(harness.serving(
            [harness.BINARY, "serve", "--config", self.file],
            harness.environment(self.db)))

    def reload(self, **retention):
        self.configure(**retention)
        self.api.call("POST", "/v1/config/reload")

    def refuse(self, statement, table, code):
        sql(self.db, f"""
            create function postrider.refusal() returns trigger
            language plpgsql as $$
            begin raise 'refused by the test' using errcode = '{code}'; end $$;
            create trigger refusal before {statement} on postrider.{table}
            execute function postrider.refusal()""")

    def allow(self):
        sql(self.db, "drop function postrider.refusal cascade")

    def doctor(self, check):
        output = run("doctor", "--config", self.file, "--json", db=self.db)[1]
        return json.dumps(next(one for one in json.loads(output)["checks"]
                               if one["name"] == check))

    def test_a_failing_task_stops_no_other_and_two_nodes_report_it(self):
        sql(self.db, OLD_DAY)
        sql(self.db, OLD_KEYS, 12_000)
        sql(self.db, """insert into postrider.maintenance_task values
            ('audit_log', 1, now() - interval '5 h', 'epoch', now())""")
        self.refuse("delete", "audit_log", "42501")
        self.start(every="1s", events="3d")
        _, other = self.enterContext(node(
            self.db, "retention.every=1s", "retention.keys=30d",
            "retention.audit_log=1d"))
        both = (self.admin, other)
        poll(lambda: sum(metric(one, "postrider_retention_dropped_keys_total")
                         for one in both) == 12_000)
        self.assertEqual(value(self.db, KEYS), 0)
        poll(lambda: not value(self.db, HAS_OLD_DAY))
        poll(lambda: "purging audit_log: " in self.api.log.read_text())
        for one in both:
            self.assertGreaterEqual(lag(one, "audit_log"), 5 * 3600)
            self.assertLess(lag(one, "event_key"), 3600)
        self.assertIn('"behind: audit_log by 5 h"', self.doctor("maintenance"))
        self.allow()
        poll(lambda: all(lag(one, "audit_log") < 3600 for one in both))

    def test_a_full_disk_is_an_outage_in_which_retention_can_be_lowered(self):
        def storage():
            ready = self.admin.request("GET", "/readyz")
            return (ready.status, metric(self.admin, "postrider_storage_up"),
                    self.api.call("GET", "/v1/overview").get("storage_error"))

        def rollbacks():
            return value(self.db, """select xact_rollback from pg_stat_database
                                     where datname = current_database()""")

        sql(self.db, OLD_DAY)
        self.start()
        self.refuse("insert", "event", "disk_full")
        self.assertEqual(
            self.api.request("POST", "/v1/events", EVENT).status, 503)
        down = poll(lambda: (now := storage())[2] and now)
        self.assertEqual(down[:2], (503, 0))
        self.assertIn("refused by the test", down[2])
        self.reload(events="3d")
        poll(lambda: not value(self.db, HAS_OLD_DAY))
        before = rollbacks()

        def has_probed_twice():
            self.assertEqual(storage(), down)
            return rollbacks() >= before + 2

        poll(has_probed_twice)
        self.allow()
        poll(lambda: storage() == (200, 1, None))
        self.assertEqual(
            value(self.db, "select count(*) from postrider.event"), 0)

    def test_held_ddl_changes_no_table_while_rows_are_purged(self):
        def tables():
            return sql(self.db, """select relname, relfilenode from pg_class
                where relnamespace = 'postrider'::regnamespace order by 1""")

        sql(self.db, OLD_DAY)
        sql(self.db, OLD_KEYS, 3)
        for (name,) in sql(self.db, """
                select relname from pg_class where relkind = 'r' and
                  substring(relname from '_([0-9]{8})$')::date
                    > postrider.utc_day() + 2"""):
            sql(self.db, f"drop table postrider.{name}")
        before = tables()
        self.start(every="1s", events="3d", hold_ddl="on")
        overdue = 'postrider_retention_overdue_seconds{table="event"}'
        poll(lambda: value(self.db, KEYS) == 0 and metric(self.admin, overdue))
        self.assertEqual(tables(), before)
        self.assertEqual(
            metric(self.admin, "postrider_maintenance_ddl_held"), 1)
        self.assertRegex(self.api.log.read_text(),
                         r'"warn".*hold_ddl is on.*make_partitions')
        self.assertIn("turn retention.hold_ddl off", self.doctor("partitions"))
        self.reload(events="3d")
        poll(lambda: not value(self.db, HAS_OLD_DAY))
        self.assertIn("7 days ahead", self.doctor("partitions"))


if __name__ == "__main__":
    unittest.main()
