"""The fixture of the logical replication tests."""
from contextlib import closing
from typing import Any

from harness import poll
from outbox_probe import OutboxTest, Probe
from postgres_server import PROGRAMS
from source_server import SourceServer


class ReplicationTest(OutboxTest):
    """Each test starts with an empty table `t`, and no slot or publication."""

    server_settings: tuple[str, ...] = ()
    programs = PROGRAMS

    @classmethod
    def setUpClass(cls) -> None:
        cls.server = cls.enterClassContext(
            SourceServer(*cls.server_settings, programs=cls.programs))
        cls.sql = cls.server.sql
        cls.source = {
            "kind": "replication", "url": cls.server.url, "table": "t",
            "mode": "keep", "slot": "s", "publication": "It's P",
            "columns": {"id": "id", "payload": "body", "order": ["id"],
                        "published_at": "done"}}

    def setUp(self) -> None:
        self.await_disconnection()
        self.sql("select pg_drop_replication_slot(slot_name) "
                 "from pg_replication_slots")
        self.sql('''drop publication if exists "It's P";
            drop table if exists t cascade;
            create table t (id int primary key, body text, done timestamptz)''')

    def await_disconnection(self) -> None:
        self.assertTrue(poll(lambda: not self.sql(
            "select from pg_stat_activity where backend_type = 'walsender'")))

    def crash(self, reader: Probe) -> None:
        reader.kill()
        self.await_disconnection()

    def insert(self, *ids: int) -> None:
        """In one transaction."""
        self.sql("insert into t select unnest(%s)", list(ids))

    def transaction(self, statement: str) -> Any:
        cursor = self.enterContext(closing(self.server.connect())).cursor()
        cursor.execute(f"begin; {statement}")
        return cursor

    def slots(self) -> list[str]:
        return [name for name, in self.sql(
            "select slot_name from pg_replication_slots order by 1")]

    def streaming(self, **changes: Any) -> Probe:
        """A reader that has finished copying a table without pending rows."""
        reader = self.open(**changes)
        self.assertTrue(poll(lambda: reader.read() or self.slots() == ["s"]))
        self.assertEqual(self.slots(), ["s"])
        return reader

    def wal_position(self) -> str:
        return self.sql("select pg_current_wal_lsn()")[0][0]

    def has_confirmed(self, position: str) -> bool:
        return self.sql("select confirmed_flush_lsn >= %s "
                        "from pg_replication_slots", position)[0][0]
