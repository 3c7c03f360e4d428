"""The table reader on PostgreSQL: the behavior that all databases share."""
import unittest

from outbox_probe import OutboxTest
from outbox_table_cases import COLUMNS, TABLE, TableCases
from source_server import SourceServer


class Table(TableCases, OutboxTest):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(SourceServer())
        cls.server.sql("create role relay superuser login password 'secret'")
        for setting in ("timezone = 'Asia/Tokyo'", "datestyle = 'German'",
                        "standard_conforming_strings = off",
                        "default_transaction_isolation = 'serializable'"):
            cls.server.sql(f"alter role relay set {setting}")
        cls.source = {"kind": "postgresql", "table": "outbox", "mode": "mark",
                      "url": cls.server.url_of("postgres", "relay:secret"),
                      "columns": COLUMNS}

    def setUp(self):
        self.server.sql("drop table if exists outbox")
        self.server.sql(TABLE.format(time="timestamp"))


if __name__ == "__main__":
    unittest.main()
