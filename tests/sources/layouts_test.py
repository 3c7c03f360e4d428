"""The presets and row options on PostgreSQL."""
import unittest

import library_tables
from layout_cases import LayoutCases
from shared_node_case import SharedNodeCase
from source_server import SourceServer


class OnPostgresql(LayoutCases, SharedNodeCase):
    kind, tables = "postgresql-outbox", library_tables.POSTGRESQL
    cap, spring = "cap.published", "event_publication"
    binary, flag, time = "bytea", "boolean", "timestamp"

    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(SourceServer("timezone=UTC"))

    def sql(self, statement, *values):
        return self.server.sql(statement, *values)

    def test_watermill_by_replication(self):
        self.check_watermill(kind="postgresql-replication")


if __name__ == "__main__":
    unittest.main()
