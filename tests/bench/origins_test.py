"""`bench origins` reaches every origin, counts handshakes and bounds memory."""
import sys
import unittest

from bench_run import BenchTest
from https_test import NGINX

SLOW_COMMITS = """
create function sleep() returns trigger language plpgsql
as 'begin perform pg_sleep(1); return null; end';
create constraint trigger slow after insert on postrider.delivery
initially deferred for each row when (new.id % 5 = 0) execute function sleep()
"""


class OriginsBenchmarkTest(BenchTest):
    def origins(self, *arguments, code=0):
        return self.bench("origins", "--nginx", NGINX, "--origins", "45",
                          "--interval", "500ms", "--rounds", "2", *arguments,
                          code=code)

    def test_later_rounds_resume_if_they_connect(self):
        report = self.origins(
            "--http1", "--max-memory", "100000",
            "--set", "http.max_connections=10", "--set", "node.threads=1")
        first, further = report["phases"]
        self.assertEqual((first["count"], further["count"]), (45, 90))
        self.assertEqual(
            (first["facts"]["handshakes"], first["facts"]["resumed"]), (45, 0))
        self.assertGreater(further["facts"]["handshakes"], 0)
        self.assertEqual(further["facts"]["resumed"],
                         further["facts"]["handshakes"])

    def test_concurrent_events_may_commit_in_any_order(self):
        report = self.bench(
            "origins", "--nginx", NGINX, "--origins", "2", "--by", "sql",
            "--interval", "100ms", "--rounds", "9", "--max-memory", "100000",
            prepare=SLOW_COMMITS)
        self.assertEqual(report["phases"][-1]["count"], 18)
        self.assertEqual(report["faults"], [])

    def test_too_much_memory_fails(self):
        report = self.origins("--by", "sql", "--max-memory", "1", code=8)
        self.assertEqual(self.missed(report), ["node memory < 1 MB"])
        self.assertEqual(report["faults"], [])


if __name__ == "__main__":
    if not NGINX:
        print("skipped: nginx is not installed")
        sys.exit(77)
    unittest.main()
