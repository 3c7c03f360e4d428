"""Old events get a new partition, whichever ones the database has."""
import time
import unittest
from contextlib import closing

import psycopg2
from aged_events import make_day
from harness import migrated_database, sql

DAY = 86400


class OldEvents(unittest.TestCase):
    def test_existing_days_are_passed_over(self):
        at = time.time() - 10 * DAY
        with migrated_database() as db:
            with closing(psycopg2.connect(db)) as connection, connection:
                days = [make_day(connection.cursor(), at) for _ in range(3)]
            self.assertEqual(days, [at, at - DAY, at - 2 * DAY])
            for day in days:
                self.assertEqual([(True,)], sql(
                    db, "select to_regclass('postrider.' || "
                    "postrider.partition_name('event', %s)) is not null",
                    time.strftime("%F", time.gmtime(day))))


if __name__ == "__main__":
    unittest.main()
