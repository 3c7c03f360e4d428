"""The benchmarks of optional features run and count."""
import unittest

from bench_run import BenchTest

SMALL = ("--events", "200", "--rounds", "1", "--keep-rate", "0")


class FeatureBenchmarksTest(BenchTest):
    def counts(self, *arguments, code=0):
        return {phase["name"]: phase["count"]
                for phase in self.bench(*arguments, code=code)["phases"]}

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

    def test_templates(self):
        self.assertEqual(
            self.counts("templates", "--events", "200", "--rounds", "1",
                        "--endpoints", "8", "--max-overhead", "1000"),
            {"no template": 200, "template": 200})

    def test_tracing(self):
        self.assertEqual(
            self.counts("tracing", "--events", "200", "--rounds", "1",
                        "--endpoints", "8", "--sample", "50",
                        "--max-overhead", "1000"),
            {"tracing off": 200, "tracing on": 200})


if __name__ == "__main__":
    unittest.main()
