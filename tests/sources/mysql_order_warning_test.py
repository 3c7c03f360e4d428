"""The warning about a changed row order, on MariaDB."""
import unittest

from mariadb import MariaDB
from order_warning_cases import OrderWarningCases


class MysqlOrderWarning(OrderWarningCases, unittest.TestCase):
    kind = "mysql-outbox"

    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(MariaDB())
        cls.url = cls.server.url

    def execute(self, statement):
        self.server.sql(statement)


if __name__ == "__main__":
    unittest.main()
