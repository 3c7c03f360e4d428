"""The presets and row options on MariaDB."""
import unittest

import library_tables
from harness import poll
from layout_cases import PAST, LayoutCases
from mariadb import MariaDB
from runtime_case import SourceCase
from shared_node_case import SharedNodeCase
from symfony_cases import SymfonyCases


class OnMysql(LayoutCases, SymfonyCases, SharedNodeCase):
    kind, tables = "mysql-outbox", library_tables.MYSQL
    cap, spring = '"cap.published"', "EVENT_PUBLICATION"
    binary, flag, tokyo = "blob", "bit(1)", "+0900"
    time = "datetime"

    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(MariaDB())

    def sql(self, statement, *values):
        return self.server.sql(statement.replace('"', "`"), *values)


class SlowMariadb(SourceCase):
    def test_a_purge_that_times_out_does_not_stop_the_source(self):
        server = self.enterContext(MariaDB())
        server.sql("create table outbox (id int primary key, type text, "
                   "payload text, aggregateid text, published_at datetime)")
        server.sql("insert into outbox values (1, 'a', '1', '', %s), "
                   "(2, 'a', '2', '', null)", PAST)
        server.sql("create trigger slow before delete on outbox for each row "
                   "set @slept = sleep(50)")
        node = self.start(self.source(kind="mysql-outbox", url=server.url,
                                      columns=None, retain="1d"))
        self.eventually(self.events, ["2"])
        self.assertTrue(poll(lambda: "cannot delete" in node.log.read_text()))


if __name__ == "__main__":
    unittest.main()
