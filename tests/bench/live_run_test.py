"""Short runs of bench/compare --only live, with real nodes and nginx."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness import BINARY

BENCH = Path(__file__).resolve().parents[2] / "bench"
sys.path.insert(0, str(BENCH))
from live.processes import Failure  # noqa: E402
from live.receiver import find_nginx  # noqa: E402


class Run(unittest.TestCase):
    def compare(self, options):
        """Returns the results by name."""
        with tempfile.TemporaryDirectory() as out:
            run = subprocess.run(
                [BENCH / "compare", "--only", "live", "--wait", "0", "--hold",
                 "1", "--out", out, *options.split()],
                capture_output=True, text=True, timeout=250)
            if "cannot create a network namespace" in run.stderr:
                self.skipTest(run.stderr)
            self.assertEqual(run.returncode, 0, run.stderr)
            return {file.stem: json.loads(file.read_text())
                    for file in Path(out).glob("live/*.json")}

    def test_the_long_tail_fails_two_percent_and_sees_them_retried(self):
        results = self.compare(
            "--tests steady --rate 100 --receivers long-tail")
        result = results["postrider-steady-long-tail"]
        self.assertEqual((result["retried"], result["not_retried"]), (2, 0))
        self.assertEqual(set(result["signatures_verified"]),
                         {"HTTP/1.1", "HTTP/2.0"})
        self.assertGreater(result["commits_per_event"], 0)

    def test_the_closing_receiver_needs_a_handshake_for_each_event(self):
        results = self.compare("--tests light,producer,idle --receivers closing"
                               f" --systems baseline --baseline {BINARY}")
        result = results["baseline-light-closing"]
        self.assertGreaterEqual(result["handshakes_per_event"], 0.9)
        self.assertGreater(result["resumed_share"], 0.5)
        self.assertEqual(set(result["signatures_verified"]), {"HTTP/1.1"})
        # These share the run, because creating the tenants takes most of it.
        self.assertGreater(results["baseline-producer-closing"]["rate"], 0)
        idle = results["baseline-idle-closing"]
        self.assertIn("PostgreSQL", idle["cpu_percent"])
        self.assertGreater(idle["sql_event"], -0.001)


if __name__ == "__main__":
    try:
        find_nginx()
    except Failure as failure:
        print(f"skipped: {failure}")
        sys.exit(77)
    unittest.main()
