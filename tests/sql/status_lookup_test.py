"""delivery_status_of finds a row of delivery_status without reading others."""
import unittest
from contextlib import closing

import psycopg2
from psycopg2 import errors

from harness import migrated_database, sql
from status_history import HISTORY, check_lookups

PACKS_READ = """
    select sum(seq_tup_read + idx_tup_fetch) from pg_stat_xact_user_tables
    where relname like 'success%'"""


class StatusLookup(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db = cls.enterClassContext(migrated_database())
        sql(cls.db, HISTORY)

    def test_it_returns_the_row_of_the_view(self):
        check_lookups(self, self.db)

    def test_it_reads_only_the_packs_of_one_block(self):
        with closing(psycopg2.connect(self.db)) as connection:
            cursor = connection.cursor()
            # From the sixth call, PostgreSQL can switch to a generic plan.
            cursor.execute("""
                select count(*) from generate_series(8196, 300000, 16384) as n,
                                     postrider.delivery_status_of(n)""")
            self.assertEqual(cursor.fetchone(), (18,))
            cursor.execute(PACKS_READ)
            self.assertEqual(cursor.fetchone(), (18 * 4,))

    def test_a_role_needs_only_its_grant(self):
        call = ("set role pg_monitor; "
                "select state from postrider.delivery_status_of(100)")
        sql(self.db, "grant usage on schema postrider to pg_monitor")
        self.assertRaises(errors.InsufficientPrivilege, sql, self.db, call)
        sql(self.db, "grant execute on function postrider.delivery_status_of "
                     "to pg_monitor")
        self.assertEqual(sql(self.db, call), [("succeeded",)])


if __name__ == "__main__":
    unittest.main()
