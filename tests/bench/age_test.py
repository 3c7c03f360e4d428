"""`bench sustained --age` finds no statement that grows, but for known ones."""
import json
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import BINARY, environment

SMALL = ("--age", "20", "--events", "10000", "--tenants", "20", "--payload",
         "256", "--deliveries", "2000", "--count-only")
KNOWN = Path(__file__).with_name("age_known.txt")


def bench(*arguments):
    return subprocess.run([BINARY, "bench", "sustained", *arguments],
                          text=True, capture_output=True, env=environment())


def known_patterns():
    """Maps each phase to the patterns of its section and the earlier ones."""
    by_phase, patterns = {}, []
    for line in KNOWN.read_text().splitlines():
        if line.startswith("["):
            patterns = by_phase[line.strip("[]")] = list(patterns)
        elif line and not line.startswith("#"):
            patterns.append(re.escape(line).replace(r"\*", ".*"))
    return by_phase


class AgeTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with tempfile.TemporaryDirectory() as folder:
            report = Path(folder, "report.json")
            done = bench(*SMALL, "--report", report)
            if done.returncode not in (0, 8):
                raise AssertionError(done.stdout + done.stderr)
            cls.report = json.loads(report.read_text())

    def test_only_known_statements_grow(self):
        known = known_patterns()
        self.maxDiff = None
        self.assertEqual([
            f"[{one['phase']}] {one['name']}: {one['fresh']} to {one['aged']}"
            for one in self.report["statements"]
            if one["grows"] and not any(
                re.fullmatch(pattern + r"( \(.*\))?", one["name"])
                for pattern in known[one["phase"]])], [])

    def test_missed_events_cost_no_more_for_each_dead_letter(self):
        """Allows a tenfold history 15 times the rows, like other totals."""
        for start in ("examined as materialized ( select a.delivery,",
                      "found as materialized ( select min(delivery)",
                      "found as materialized ( select a.delivery,"):
            with self.subTest(start):
                calls = [one for one in self.report["statements"]
                         if one["name"].startswith(f"tallies: with {start}")]
                fresh, aged = (max(one[side]["rows"] for one in calls)
                               for side in ("fresh", "aged"))
                self.assertLessEqual(aged, 15 * fresh)

    def test_retention_finishes_and_no_metric_vanishes(self):
        met = [one["assert"] for one in self.report["asserts"] if one["met"]]
        self.assertIn("retention left nothing expired", met)
        self.assertIn("one dead letter keeps < 1 % of its day's bytes", met)
        self.assertIn("every metric is present", met)
        self.assertEqual(self.report["faults"], [])

    def test_every_read_route_is_measured(self):
        # These need a configuration file and an Ed25519 key.
        self.assertEqual(self.report["skipped"], [
            "no request succeeded: GET /v1/config",
            "no request succeeded: GET /v1/endpoints/{id}/public-key",
            "CPU per event and the rate of deleting"])

    def test_jobs_routes_and_functions_are_counted(self):
        counted = {
            one["name"].split(":")[0] for one in self.report["statements"]
            if one["phase"] == "aged"
            and all(one[side][figure] > 0 for side in ("fresh", "aged")
                    for figure in ("table_pages", "index_pages", "locks"))}
        self.assertLessEqual(
            {"ingest", "reader", "settler", "scheduler", "leases", "sampler",
             "tallies", "SQL publish", "SQL publish_many", "SQL publish_batch",
             "SQL publish_to", "SQL delivery_status_of (old)",
             "GET /v1/deliveries/{id} (old)", "GET /v1/dead-letters"}, counted)


class OptionsTest(unittest.TestCase):
    def test_refuses_options_that_do_not_fit(self):
        for arguments, complaint in (
                (("--count-only",), "--age"),
                (("--age", "1"), "--age"),
                (("--age", "30", "--events", "100"), "500 for each day"),
                (("--age", "30", "--database-url-file", "url"), "excludes")):
            with self.subTest(arguments):
                done = bench(*arguments)
                self.assertEqual(done.returncode, 2)
                self.assertIn(complaint, done.stderr)


if __name__ == "__main__":
    unittest.main()
