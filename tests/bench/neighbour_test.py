"""Each load of `bench neighbour --load` runs and has its effect."""
import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from bench_run import BenchTest
from harness import BINARY, environment
from https_test import NGINX

LOADS = ["filters", "fanout", "burst", "oversized", "templates", "search",
         "incoming", "settings", "headers"] + (["tls"] if NGINX else [])


def neighbour(*arguments):
    return subprocess.run([BINARY, "bench", "neighbour", *arguments],
                          text=True, capture_output=True, env=environment())


def measure(*arguments):
    """Returns the report. Its verdicts depend on timing, so they may fail."""
    with tempfile.TemporaryDirectory() as folder:
        report = Path(folder, "report.json")
        done = neighbour("--batch", "5", "--rate", "2", "--duration", "2s",
                         "--report", report, *arguments)
        assert done.returncode in (0, 8), done.stdout + done.stderr
        return json.loads(report.read_text())


class EachLoadTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.report = measure(
            "--load", ",".join(LOADS), "--endpoints", "1",
            "--set", "api.max_batch=15", "--set", "api.queue_limit=30",
            *(["--nginx", NGINX] if NGINX else []))
        cls.phases = {one["name"]: one for one in cls.report["phases"]}

    def facts(self, load):
        return self.phases[f"{load}: beside"]["facts"]

    def test_the_quiet_tenants_are_measured_and_judged(self):
        self.assertEqual(list(self.phases),
                         [f"{load}: {part}" for load in LOADS
                          for part in ("alone", "beside")])
        for phase in self.phases.values():
            self.assertEqual(phase["facts"]["sent"], 54)
        for load in LOADS:
            judged = [one["assert"].split(" <")[0]
                      for one in self.report["asserts"]
                      if one["phase"] == f"{load}: beside"]
            reads = ["p99 read"] if load == "search" else []
            self.assertEqual(
                judged, ["no errors", *reads, "p99 arrived", "node memory"])

    def test_filters_match_nothing(self):
        facts = self.facts("filters")
        self.assertGreater(facts["noisy_status_201"], 0)
        self.assertEqual(facts["noisy_deliveries"], 0)

    def test_fanout_has_single_events_and_batches(self):
        facts = self.facts("fanout")
        self.assertEqual(
            facts["noisy_accepted"],
            facts["noisy_status_201"] + 5 * facts["noisy_status_200"])

    def test_burst_fills_the_queue_with_two_nodes(self):
        facts = self.facts("burst")
        self.assertIn("node 2", self.phases["burst: beside"]["memory_bytes"])
        self.assertGreater(facts["noisy_accepted"], 0)
        self.assertTrue({"noisy_status_429", "noisy_status_503"} & set(facts))

    @unittest.skipUnless(NGINX, "nginx is not installed")
    def test_tls_makes_full_handshakes(self):
        facts = self.facts("tls")
        self.assertGreaterEqual(facts["noisy_key_bits"], 4096)
        self.assertGreater(facts["noisy_full_handshakes"], 0)

    def test_oversized_batches_are_refused(self):
        facts = self.facts("oversized")
        self.assertGreater(facts["noisy_status_413"], 0)
        self.assertEqual(facts["noisy_accepted"], 0)

    def test_templates_expand_to_a_mebibyte(self):
        facts = self.facts("templates")
        self.assertGreater(facts["noisy_deliveries"], 0)
        self.assertEqual(facts["noisy_delivered_bytes"],
                         facts["noisy_deliveries"] << 20)

    def test_several_tenants_search(self):
        facts = self.facts("search")
        self.assertEqual(facts["noisy_endpoints"], 4)
        self.assertGreater(facts["noisy_status_200"], 0)

    def test_incoming_webhooks_become_events(self):
        facts = self.facts("incoming")
        self.assertGreater(facts["noisy_accepted"], 0)
        self.assertGreater(facts["noisy_deliveries"], 0)

    def test_the_largest_headers_are_accepted_and_sent(self):
        for load in ("settings", "headers"):
            with self.subTest(load):
                facts = self.facts(load)
                self.assertGreater(facts["noisy_accepted"], 0)
                self.assertGreater(facts["noisy_deliveries"], 0)


class NeighbourTest(unittest.TestCase):
    def test_copied_endpoints_deliver_and_lost_events_fail(self):
        report = measure("--load", "fanout", "--endpoints", "50",
                         "--set", "limits.tenant_ingest_rate=10",
                         "--receiver-fault", "drop")
        beside = report["phases"][-1]
        facts = beside["facts"]
        self.assertEqual(facts["noisy_endpoints"], 50)
        self.assertGreater(facts["noisy_deliveries"], facts["noisy_accepted"])
        self.assertGreater(facts["missing"], 0)
        self.assertGreaterEqual(beside["latency_us"]["arrived"]["max"], 5e6)
        self.assertIn("no errors", BenchTest.missed(report))
        self.assertFalse(report["good"])

    def test_unusable_options(self):
        for arguments in (["--load", "unknown"], ["--batch", "5"],
                          ["--load", "all", "--backlog", "5"],
                          ["--load", "all", "--database-url-file", "url"]):
            with self.subTest(arguments):
                self.assertEqual(neighbour(*arguments).returncode, 2)


if __name__ == "__main__":
    unittest.main()
