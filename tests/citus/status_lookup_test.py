"""delivery_status_of on a distributed database."""
import sys
import unittest
from pathlib import Path

from citus_cluster import CitusCluster
from harness import postrider, sql

sys.path.append(str(Path(__file__).parents[1] / "sql"))
from status_history import HISTORY, check_lookups  # noqa: E402


class StatusLookup(unittest.TestCase):
    def test_it_returns_the_row_of_the_view(self):
        db = self.enterContext(CitusCluster(2, "fsync=off")).coordinator.url
        postrider("migrate", "up", db=db)
        sql(db, HISTORY)
        postrider("migrate", "distribute", "--shards", "4", db=db)
        check_lookups(self, db)


if __name__ == "__main__":
    unittest.main()
