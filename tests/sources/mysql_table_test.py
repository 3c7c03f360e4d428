"""The table reader on MariaDB: the behavior that all databases share."""
import unittest

from mariadb import MariaDB
from outbox_probe import OutboxTest
from outbox_table_cases import COLUMNS, TABLE, TableCases


class Table(TableCases, OutboxTest):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(MariaDB(
            "--default-time-zone=+09:00",
            "--transaction-isolation=READ-UNCOMMITTED"))
        cls.source = {"kind": "mysql", "table": "outbox", "mode": "mark",
                      "url": cls.server.url, "columns": COLUMNS}

    def setUp(self):
        self.server.sql("drop table if exists outbox")
        self.server.sql(TABLE.format(time="datetime(6)"))


if __name__ == "__main__":
    unittest.main()
