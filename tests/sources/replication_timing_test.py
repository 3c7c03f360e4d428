"""The logical replication reader answers within the server's timeout."""
import time
import unittest

from harness import poll
from replication_case import ReplicationTest


class Timing(ReplicationTest):
    def test_a_blocked_reader_keeps_its_connection_and_position(self):
        reader = self.streaming(
            url=self.server.url + "?options=-cwal_sender_timeout%3D2s")
        self.sql("insert into t select n, repeat('x', 1000) "
                 "from generate_series(1, 20000) as n")
        position = self.wal_position()
        self.assertEqual(poll(lambda: reader.ids(rows=1)), ["1"])
        for _ in range(60):
            time.sleep(0.05)
            self.assertEqual(reader.ids(rows=1), ["1"])
        self.assertGreater(reader.call("backlog")["lag_ms"], 2000)
        self.assertFalse(self.has_confirmed(position))
        self.assertEqual(reader.call("drain", count=20000), ["1", "20000"])


if __name__ == "__main__":
    unittest.main()
