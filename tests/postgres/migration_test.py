"""Upgrades of the released schema beside producers and readers."""
import subprocess
import tempfile
import unittest
from contextlib import closing
from pathlib import Path

from fixtures import PUBLISH, install_schema, run, transaction, value
from harness import BINARY, TIMEOUT, database, environment, poll, sql

INDEX_IS_VALID = """select indisvalid from pg_index
                    where indexrelid = 'postrider.delivery_retries'::regclass"""


class Migration(unittest.TestCase):
    def create_schema(self, version):
        self.db = install_schema(self.enterContext(database()), version)

    def add_backlog(self, rows=20_000):
        sql(self.db, """
            insert into postrider.delivery
              (endpoint, stream, deadline, event, size, partition)
            select 1, 0, now(), postrider.uuid_at(now()), 2, 0
            from generate_series(1, %s)""", rows)

    def start_migration(self):
        output = self.enterContext(tempfile.NamedTemporaryFile())
        process = self.enterContext(subprocess.Popen(
            [BINARY, "migrate", "up"], env=environment(self.db), stdout=output,
            stderr=output))
        self.addCleanup(process.kill)
        return process, Path(output.name)

    def assert_named(self, blocker, log):
        name = f"pid {blocker.info.backend_pid} (application report"
        self.assertTrue(poll(lambda: name in log.read_text()), log.read_text())

    def assert_writable(self):
        sql(self.db, f"""set lock_timeout = '20s'; {PUBLISH};
            lock postrider.delivery, postrider.attempt in row exclusive mode""")

    def test_distribute_needs_citus_and_changes_nothing_without_it(self):
        db = self.enterContext(database())
        status, output = run("migrate", "distribute", db=db)
        self.assertEqual(status, 6)
        self.assertIn("run create extension citus", output)
        self.assertIsNone(value(db, "select to_regnamespace('postrider')"))

    def test_waits_for_a_reader_without_blocking_producers(self):
        for version, table in (36, "delivery"), (40, "attempt"):
            self.create_schema(version)
            with closing(transaction(self.db,
                                     f"table postrider.{table}")) as reader:
                process, log = self.start_migration()
                self.assert_named(reader, log)
                self.assert_writable()
                self.assertIsNone(process.poll())
            self.assertEqual(process.wait(TIMEOUT), 0, log.read_text())
            self.assertEqual(run("migrate", "status", db=self.db)[0], 0)

    def test_builds_a_large_index_concurrently_and_resumes(self):
        self.create_schema(36)
        self.add_backlog()
        with closing(transaction(self.db, "select")) as snapshot:
            status, output = run("migrate", "up", "--wait-seconds=2",
                                 db=self.db)
            self.assertNotEqual(status, 0, output)
            self.assertFalse(value(self.db, INDEX_IS_VALID))
            first, log = self.start_migration()
            self.assert_named(snapshot, log)
            second, second_log = self.start_migration()
            self.assert_writable()
        self.assertEqual(first.wait(TIMEOUT), 0, log.read_text())
        self.assertEqual(second.wait(TIMEOUT), 0, second_log.read_text())
        self.assertTrue(value(self.db, INDEX_IS_VALID))

    def test_the_time_limit_covers_all_statements_together(self):
        self.create_schema(37)
        # Migration 38 has two statements, each within the limit by itself.
        sql(self.db, """
            create function delay() returns event_trigger language plpgsql as $$
            begin
              perform pg_sleep(0.5) from postrider.migration
              having max(number) = 37;
            end $$;
            create event trigger delay on ddl_command_end
              execute function delay()""")
        status, output = run("migrate", "up", "--wait-seconds=1", db=self.db)
        self.assertRegex(output, "0038_probes: .*statement timeout")
        self.assertNotEqual(status, 0)
        status, output = run("migrate", "up", "--offline", db=self.db)
        self.assertEqual(status, 0, output)

    def test_blocked_partition_creation_does_not_block_producers(self):
        self.create_schema(None)
        with closing(transaction(self.db, "analyze postrider.event")) as other:
            process, log = self.start_migration()
            self.assert_named(other, log)
            self.assertIn("creating partition event_", log.read_text())
            self.assert_writable()
        self.assertEqual(process.wait(TIMEOUT), 0, log.read_text())


if __name__ == "__main__":
    unittest.main()
