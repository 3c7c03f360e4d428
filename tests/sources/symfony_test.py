"""The preset symfony-messenger on PostgreSQL."""
import unittest

from shared_node_case import SharedNodeCase
from source_server import SourceServer
from symfony_cases import SymfonyCases


class OnPostgresql(SymfonyCases, SharedNodeCase):
    kind, tokyo = "postgresql-outbox", "Asia/Tokyo"

    def setUp(self):
        self.server = self.enterContext(SourceServer("timezone=UTC"))
        self.sql = self.server.sql
        super().setUp()


if __name__ == "__main__":
    unittest.main()
