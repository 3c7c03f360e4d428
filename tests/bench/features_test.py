"""The benchmarks of optional features run and count."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import BINARY, database, environment

SMALL = ("--events", "200", "--rounds", "1", "--keep-rate", "0")


class FeatureBenchmarksTest(unittest.TestCase):
    def counts(self, *arguments, code=0):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        url, report = Path(folder, "url"), Path(folder, "report.json")
        url.write_text(self.enterContext(database()))
        os.chmod(url, 0o600)
        done = subprocess.run(
            [BINARY, "bench", *arguments, "--database-url-file", url,
             "--report", report],
            text=True, capture_output=True, env=environment())
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return {phase["name"]: phase["count"]
                for phase in json.loads(report.read_text())["phases"]}

    def test_incoming(self):
        self.assertEqual(self.counts("incoming", *SMALL),
                         {"events": 200, "incoming webhooks": 200})

    def test_filters(self):
        self.assertEqual(
            self.counts("filters", "--by", "http,sql-batch", *SMALL),
            {f"{way}, {variant}": 200 for way in ("http", "sql batch")
             for variant in ("10 endpoints", "10 filters, all match",
                             "1 endpoint", "10 filters, 1 matches")})

    def test_batches_fails_below_its_target(self):
        for speedup, code in (("0", 0), ("100000", 8)):
            self.assertEqual(
                self.counts("batches", "--requests", "3", "--max-events", "20",
                            "--min-speedup", speedup, code=code),
                {"fifo, single requests": 3, "fifo, batches": 60,
                 "strict, single requests": 3, "strict, batches": 60})

    def test_scheduled(self):
        self.assertEqual(
            self.counts("scheduled", "--scheduled", "1500", "--endpoints", "8",
                        *SMALL),
            {"nothing scheduled": 200, "beside scheduled deliveries": 200})

    def test_tracing(self):
        self.assertEqual(
            self.counts("tracing", "--events", "200", "--rounds", "1",
                        "--endpoints", "8", "--sample", "50",
                        "--max-overhead", "1000"),
            {"tracing off": 200, "tracing on": 200})


if __name__ == "__main__":
    unittest.main()
