"""The HTTPS benchmarks deliver to nginx, count, and apply their targets."""
import shutil
import sys
import unittest
from pathlib import Path

from bench_run import BenchTest
from harness import BINARY

SEARCHED = ("nginx", "/usr/sbin/nginx",
            Path(__file__).parents[2] / "build/tools/nginx")
NGINX = next(filter(None, map(shutil.which, SEARCHED)), None)
PHASES = ["plain", "TLS, HTTP/1.1", "TLS, HTTP/2", "TLS, closing"]


class HttpsBenchmarksTest(BenchTest):
    def tls(self, *arguments, code):
        return self.bench(
            "tls", "--nginx", NGINX, "--endpoints", "2", "--events", "100",
            "--closing-events", "20", "--rounds", "1", *arguments, code=code)

    def test_deliver_over_http1(self):
        report = self.bench("deliver", "--https", "--http1", "--nginx", NGINX,
                            "--endpoints", "4", "--events", "300")
        facts = report["phases"][0]["facts"]
        self.assertEqual(
            (facts["unique"], facts["attempts"], facts["http2_requests"]),
            (300, 300, 0))
        self.assertIn(facts["handshakes"], range(1, 300))

    def test_a_baseline_is_measured_but_not_required(self):
        report = self.tls("--baseline", BINARY, "--max-ratio", "1e18",
                          "--min-resumed", "0", code=0)
        phases = report["phases"]
        self.assertEqual([phase["name"] for phase in phases],
                         PHASES + [f"baseline: {name}" for name in PHASES])
        self.assertEqual([phase["count"] for phase in phases],
                         [100, 100, 100, 20] * 2)
        self.assertEqual(phases[0]["facts"]["handshakes"], 0)
        self.assertEqual([phase["facts"]["http2_requests"] for phase in phases],
                         [0, 0, 100, 0] * 2)
        self.assertEqual(phases[3]["facts"]["handshakes"], 20)
        self.assertEqual([one["required"] for one in report["asserts"]],
                         [True] * 3 + [False] * 4)

    def test_a_missed_target_fails(self):
        # The first handshake cannot be resumed.
        report = self.tls("--max-ratio", "1e18", "--min-resumed", "100", code=8)
        self.assertEqual(self.missed(report), ["resumed handshakes >= 100 %"])
        self.assertEqual(report["faults"], [])

    def test_programs_that_do_not_work_are_named(self):
        for arguments, message in (
                (("--nginx", "/nonexistent"), "/nonexistent is not an"),
                (("--nginx", "/bin/false"), "nginx exited with code 1"),
                (("--nginx", NGINX, "--node-binary", "/bin/false"),
                 "the node did not start")):
            self.bench("deliver", "--https", "--endpoints", "1", *arguments,
                       code=1)
            self.assertIn(message, self.output)


if __name__ == "__main__":
    if not NGINX:
        print("skipped: nginx is not installed")
        sys.exit(77)
    unittest.main()
