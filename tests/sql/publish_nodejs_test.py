"""publish and publish_batch as node-postgres calls them."""
import unittest

from publish_case import CLIENTS, PublishCase


class NodePostgres(PublishCase):
    def test_node_postgres(self):
        self.check_client("node", CLIENTS / "sql_producer.js")


if __name__ == "__main__":
    unittest.main()
