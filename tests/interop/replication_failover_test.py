"""Replication sources on PostgreSQL 18, with a standby that is promoted."""
import sys
import unittest
from pathlib import Path

from harness import poll, sql
from postgres_server import PostgresServer

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = ROOT / "build/tools/interop/postgresql/bin"
sys.path.append(str(ROOT / "tests/sources"))

import replication_slot_test as slots  # noqa: E402
from runtime_case import OUTBOX  # noqa: E402
import replication_standby_test as standbys  # noqa: E402


class Standby(PostgresServer):
    def __init__(self, primary, *settings):
        super().__init__(
            f"primary_conninfo={primary.url}?application_name=standby",
            "primary_slot_name=standby", "hot_standby_feedback=on",
            "wal_receiver_status_interval=1", *settings, programs=PROGRAMS)
        self.primary = primary

    def install(self):
        self.primary.configure("wal_keep_size", "64MB")
        self.run([str(self.programs / "pg_basebackup"), "--pgdata=data",
                  "--no-sync", "--checkpoint=fast", "--create-slot",
                  "--slot=standby", f"--dbname={self.primary.url}"])
        (self.folder / "data/standby.signal").touch()


class Failover(slots.SlotCase):
    def start_cluster(self, *settings):
        self.primary = self.stack.enter_context(
            PostgresServer(programs=PROGRAMS))
        self.standby = self.stack.enter_context(
            Standby(self.primary, *settings))
        self.primary.configure("synchronous_standby_names", "standby")
        self.primary.configure("synchronized_standby_slots", "standby")
        self.app = (f"postgresql://postgres@127.0.0.1:{self.primary.port},"
                    f"127.0.0.1:{self.standby.port}/postgres"
                    "?target_session_attrs=primary")
        sql(self.app, OUTBOX)
        node = self.start_stream()
        self.await_stream()
        return node

    def promote(self):
        self.primary.kill()
        self.assertEqual(self.standby.sql("select pg_promote()"), [(True,)])

    def test_a_synchronized_slot_loses_nothing(self):
        node = self.start_cluster("sync_replication_slots=on")

        def is_synchronized():
            self.primary.sql("select pg_log_standby_snapshot()")
            return self.standby.sql(
                "select from pg_replication_slots where synced and not "
                "temporary and slot_name = 'postrider_shop'")
        self.assertTrue(poll(is_synchronized))
        ids = [str(n) for n in range(60)]
        for id in ids:
            if id == "20":
                self.await_events(*ids[:20])
                node.stop()
            elif id == "40":
                self.promote()
            self.insert_and_delete(id)
        node = self.start_stream("b")
        self.await_events(*ids)
        self.assertNotIn("slot_loss", node.status())

    def test_reports_an_absent_standby_and_then_a_slot_that_it_lacks(self):
        node = self.start_cluster()
        self.standby.kill()
        self.await_state(node, "throttled", "standby_slots: standby")
        self.standby.start()
        self.insert_and_delete("1")
        self.await_events("1")
        self.promote()
        self.insert({"id": "2"})
        self.await_loss(node, "lost in a failover")
        self.await_events("1", "2")


class Slot(slots.Slot):
    programs = PROGRAMS


class Standbys(standbys.Standbys):
    programs = PROGRAMS


if __name__ == "__main__":
    if not (PROGRAMS / "initdb").exists():
        print(f"needs PostgreSQL 18 in {PROGRAMS}")
        sys.exit(77)
    unittest.main()
