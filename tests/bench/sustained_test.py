"""`bench sustained` makes retention work, and notices when it does not."""
import unittest

from bench_run import BenchTest

SHORT = ("sustained", "--duration", "3s", "--peak-duration", "2s",
         "--share", "20", "--windows", "3", "--days", "2", "--endpoints", "8",
         "--connections", "4", "--max-growth", "1e6")


class SustainedTest(BenchTest):
    def test_old_days_and_keys_are_removed_and_nothing_is_lost(self):
        # Flatness depends on timing; flatness_test.cpp checks that rule.
        report = self.bench(*SHORT, code=(0, 8))
        self.assertEqual(report["faults"], [])
        self.assertEqual(
            [text for text in self.missed(report) if "is flat" not in text], [])
        peak, sustained = (phase["facts"] for phase in report["phases"])
        self.assertEqual(sustained["unique"],
                         peak["unique"] + sustained["scheduled"])
        self.assertEqual(sustained["old_keys"], 2 * peak["unique"])
        windows = report["windows"]
        self.assertEqual(len(windows), 3)
        self.assertGreaterEqual(windows[0]["old_tables"], 4)
        self.assertTrue(all(one["node_bytes"] and one["queue_bytes"]
                            for one in windows))

    def test_fails_if_retention_is_off(self):
        report = self.bench(*SHORT, "--set", "retention.events=0s",
                            "--set", "retention.keys=0s", code=8)
        self.assertIn("retention left no expired table", self.missed(report))
        self.assertIn("retention left no expired key", self.missed(report))

    def test_refuses_a_shared_database(self):
        self.bench(*SHORT, "--among-foreign-data", code=2)
        self.assertIn("copies all of today's events", self.output)


if __name__ == "__main__":
    unittest.main()
