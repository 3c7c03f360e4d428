"""`postrider migrate distribute` on the databases of earlier releases."""
import sys
import unittest
from pathlib import Path

from citus_cluster import CitusCluster
from harness import postrider, sql

sys.path.append(str(Path(__file__).parents[1] / "compatibility"))
import dump_test  # noqa: E402

# Stands for workers that take long to get the functions of one migration.
SLOW_WORKERS = """
create function slow() returns event_trigger language plpgsql as $$ begin
  perform pg_sleep(0.8) from pg_event_trigger_ddl_commands()
  where starts_with(object_identity, 'postrider.ingest_directed');
end $$;
create event trigger slow on ddl_command_end execute function slow()"""

cluster = None


def setUpModule():
    global cluster
    cluster = unittest.enterModuleContext(CitusCluster(2, "fsync=off"))


class ReleasedDatabase(dump_test.Dump):
    """What the release stored is whole and usable on the workers."""

    rewritten_column = "migration.least"

    def check_migration_keeps_every_row(self):
        least = "select number, least from postrider.migration"
        before = dict(sql(self.db, least))
        super().check_migration_keeps_every_row()
        after = dict(sql(self.db, least))
        # The one change keeps 0.1.0 from starting.
        self.assertEqual(after, after | before | {80: 80})

    def create_database(self):
        self.name = cluster.new_database()
        return cluster.coordinator.url_of(self.name)

    def migrate(self):
        sql(self.db, SLOW_WORKERS)
        cluster.add_citus(self.name)
        postrider("migrate", "distribute", "--shards", "4", db=self.db)
        self.assertEqual(sql(self.db, """
            select count(distinct nodeport) from citus_shards
            where table_name = 'postrider.delivery'::regclass"""), [(2,)])


class ReleasedFeatures(ReleasedDatabase, dump_test.DumpWithFeatures):
    pass


class ReleasedIntegrations(ReleasedDatabase, dump_test.DumpWithIntegrations):
    pass


if __name__ == "__main__":
    unittest.main()
