"""Parked rows of a MariaDB table."""
import unittest

from mariadb import MariaDB
from parking_cases import ParkingCases
from runtime_case import SourceCase


class Parking(ParkingCases, SourceCase):
    test_at_the_bound_all_wait_and_nothing_is_dropped = None

    def setUp(self):
        super().setUp()
        self.mysql = self.stack.enter_context(MariaDB())
        self.mysql.sql("create table outbox (id int auto_increment "
                       "primary key, tenant char(20), payload text)")

    def shared_source(self):
        return self.source(
            kind="mysql-outbox", url=self.mysql.url, mode="delete", type="a.b",
            columns={"tenant": "tenant", "type": "", "ordering_key": ""})

    def produce(self, tenant, payloads):
        for payload in payloads:
            self.mysql.sql("insert into outbox (tenant, payload) "
                           "values (%s, %s)", tenant, payload)

    def check_while_parked(self, node):
        self.eventually(lambda: len(self.mysql.sql("select id from outbox")), 6)


if __name__ == "__main__":
    unittest.main()
