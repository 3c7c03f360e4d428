"""publish and publish_batch as PDO calls them."""
import unittest

from publish_case import CLIENTS, PublishCase


class Pdo(PublishCase):
    def test_pdo(self):
        for prepares in "native", "emulated":
            with self.subTest(prepares):
                self.check_client("php", CLIENTS / "sql_producer.php", prepares)


if __name__ == "__main__":
    unittest.main()
