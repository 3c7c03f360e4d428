"""Both forms of publish_batch, and upgrades, on a distributed database."""
import sys
import unittest
from pathlib import Path

from citus_cluster import CitusCluster
from harness import postrider, sql

sys.path.append(str(Path(__file__).parents[1] / "postgres"))
from fixtures import install_schema  # noqa: E402

CALL = r"""set role postrider_producer;
    select event from postrider.{}('{{acme}}', '{{a.b}}', '{{"\\101"}}',
                                   content_types => '{{text/plain}}')"""
OVERLOADS = """select oid::regprocedure::text from pg_proc where proname = %s
               order by 1"""
AS_BYTEA, AS_TEXT = b"A", rb"\101"


class BatchForm(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(CitusCluster(2, "fsync=off"))

    def distribute(self, version):
        self.name = self.cluster.new_database()
        self.db = install_schema(self.cluster.coordinator.url_of(self.name),
                                 version)
        self.cluster.add_citus(self.name)
        postrider("migrate", "distribute", "--shards", "4", db=self.db)

    def assert_stored(self, function, expected):
        (event,), = sql(self.db, CALL.format(function))
        (payload,), = sql(
            self.db, "select payload from postrider.event where id = %s", event)
        self.assertEqual(bytes(payload), expected)
        for server in self.cluster.servers:
            self.assertEqual(sql(server.url_of(self.name), OVERLOADS, function),
                             sql(self.db, OVERLOADS, function), server.port)

    def test_each_form_reaches_every_server_and_can_be_switched(self):
        forms = [("0.1.0", AS_BYTEA), ("0.2.0", AS_TEXT)]
        for version, (first, second) in (36, forms), (80, forms[::-1]):
            self.distribute(version)
            self.assert_stored("publish_batch", first[1])
            for release, expected in second, first:
                postrider("migrate", "publish-batch", release, db=self.db)
                self.assert_stored("publish_batch", expected)
                self.assert_stored("publish_many", AS_TEXT)


if __name__ == "__main__":
    unittest.main()
