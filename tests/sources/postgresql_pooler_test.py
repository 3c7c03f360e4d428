"""The PostgreSQL table reader behind PgBouncer."""
import runpy
import unittest
from contextlib import closing
from pathlib import Path

import psycopg2

from outbox_probe import OutboxTest
from source_server import SourceServer

pgbouncer = runpy.run_path(
    str(Path(__file__).parents[1] / "postgres/fixtures.py"))["pgbouncer"]


class Pooler(OutboxTest):
    def test_leaves_no_state_behind_a_transaction_pooler(self):
        server = self.enterContext(SourceServer())
        self.source = {"kind": "postgresql", "table": "t", "mode": "mark",
                       "columns": {"id": "id", "payload": "body",
                                   "published_at": "done"}}
        server.sql("create table t (id int primary key, body text, "
                   "done timestamptz)")
        server.sql("insert into t values (1), (2)")
        with pgbouncer(server.url, "transaction", 1) as url:
            one, other = (self.open(url=url) for _ in range(2))
            self.assertEqual(one.take_ids(1) + other.take_ids(1), ["1", "2"])
            with closing(psycopg2.connect(url)) as application:
                cursor = application.cursor()
                cursor.execute("select name from pg_settings where source = "
                               "'session' and setting <> reset_val")
                self.assertEqual(cursor.fetchall(), [])


if __name__ == "__main__":
    unittest.main()
