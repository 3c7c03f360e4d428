"""The warning about a changed row order, on PostgreSQL."""
import unittest

import harness
from order_warning_cases import OrderWarningCases


class PostgresqlOrderWarning(OrderWarningCases, unittest.TestCase):
    kind = "postgresql-outbox"

    @classmethod
    def setUpClass(cls):
        cls.url = cls.enterClassContext(harness.database())

    def execute(self, statement):
        harness.sql(self.url, statement)


if __name__ == "__main__":
    unittest.main()
