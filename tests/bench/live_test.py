"""The rate search, accounting and options of bench/compare --only live."""
import json
import math
import subprocess
import sys
import tempfile
import unittest
from collections import Counter
from pathlib import Path

BENCH = Path(__file__).resolve().parents[2] / "bench"
sys.path.insert(0, str(BENCH))
from live.generator import is_complete  # noqa: E402
from live.ledger import Ledger, PoissonLedger  # noqa: E402
from live.measurements import as_json, in_groups  # noqa: E402
from live.profiles import PROFILES  # noqa: E402
from live.search import Trial, bracket, highest_held  # noqa: E402
from live.table import format_tables, median_round  # noqa: E402
from live.workload import compact, payload_of  # noqa: E402


class Server:
    def __init__(self, capacity):
        self.capacity, self.tried = capacity, []

    def __call__(self, rate):
        self.tried.append(rate)
        return Trial(rate, 60, 1, 0.1, 0.9 if rate <= self.capacity else 1)


class Search(unittest.TestCase):
    def test_probes_come_close_from_either_side(self):
        for start in range(300, 4000, 50):
            self.assertIn(bracket(Server(1000), start), range(870, 1001))

    def test_holds_step_down_until_one_passes(self):
        server = Server(900)
        self.assertEqual(highest_held(server, 1000).rate, 846)
        self.assertEqual(server.tried, [1000, 920, 846])

    def test_holds_step_up_until_one_fails(self):
        server = Server(1100)
        self.assertEqual(highest_held(server, 1000).rate, 1087)
        self.assertEqual(server.tried, [1000, 1087, 1182])

    def test_ends_if_no_rate_passes(self):
        for search in bracket, highest_held:
            server = Server(0)
            self.assertIsNone(search(server, 3))
            self.assertGreater(min(server.tried), 0)


def ledger_with(slow=(), refused=(), missing=()):
    """Events 500 to 699, due every 1/8 s from time 1000."""
    ledger = Ledger(500, 200, 1000, 8)
    for i in range(200):
        ledger.respond(500 + i, 503 if i in refused else 202)
        if i not in missing:
            ledger.arrive(500 + i, 1000 + i / 8 + (3 if i in slow else 0.25))
    return ledger


class Accounting(unittest.TestCase):
    def test_one_percent_may_be_slow_refused_or_missing(self):
        for kind, p99 in dict(slow=3, refused=math.inf,
                              missing=math.inf).items():
            with self.subTest(kind):
                ledger = ledger_with(**{kind: [1, 2]})
                self.assertEqual(ledger.percentiles(99), [0.25])
                self.assertFalse(ledger.cannot_pass(2000))
                ledger = ledger_with(**{kind: [1, 2, 3]})
                self.assertEqual(ledger.percentiles(50, 99), [0.25, p99])
                self.assertTrue(ledger.cannot_pass(2000))

    def test_an_event_is_late_once_and_only_after_the_limit(self):
        ledger = ledger_with(missing=[0, 1, 8])
        self.assertEqual([ledger.cannot_pass(now)
                          for now in (999, 1001.5, 1001.9, 1002)],
                         [False, False, False, True])

    def test_an_arrival_may_precede_the_response(self):
        ledger = Ledger(0, 1, 0, 1)
        ledger.arrive(0, 0.5)
        ledger.respond(0, 201)
        self.assertEqual(ledger.missing, 0)

    def test_ignores_events_of_earlier_trials(self):
        ledger = ledger_with(missing=[199])
        ledger.arrive(499, 1001)
        self.assertEqual(ledger.missing, 1)

    def test_only_acknowledged_events_are_lost_or_duplicated(self):
        ledger = ledger_with(refused=[0, 1], missing=[1, 2, 3])
        for number in 500, 510, 510:
            ledger.arrive(number, 2000)
        self.assertEqual(ledger.losses(0), dict(
            acknowledged=198, lost=2, not_arrived=0, duplicated=1))
        self.assertEqual(ledger.delay(10), 0.25)

    def test_an_event_that_may_still_be_queued_is_not_lost(self):
        losses = ledger_with(missing=[1, 2, 3]).losses(2)
        self.assertEqual((losses["lost"], losses["not_arrived"]), (1, 2))

    def test_a_retry_is_no_duplicate_and_latency_ends_at_the_failure(self):
        ledger = Ledger(0, 1, 0, 1)
        ledger.respond(0, 201)
        ledger.arrive(0, 0.5, failed=True)
        self.assertEqual((ledger.failed, ledger.retried), ({0}, 0))
        ledger.arrive(0, 5.5)
        self.assertEqual((ledger.failed, ledger.retried), (set(), 1))
        self.assertEqual((ledger.delay(0), ledger.duplicated), (0.5, set()))
        ledger.arrive(0, 6)
        self.assertEqual(ledger.duplicated, {0})

    def test_a_trial_fails_if_a_failed_event_is_not_retried(self):
        self.assertFalse(Trial(100, 60, 1, 0.1, 0.1, not_retried=1).passed)

    def test_random_arrivals_keep_the_rate_and_have_exponential_gaps(self):
        ledger = PoissonLedger(0, 10_000, 1000, 500)
        self.assertEqual([ledger.due(now) for now in (999, 1020)], [0, 10_000])
        self.assertAlmostEqual(ledger.due(1010), 5000, delta=200)
        long_gaps = sum(ledger.offset(i + 1) - ledger.offset(i) > 1 / 500
                        for i in range(9999))
        self.assertAlmostEqual(long_gaps, 10_000 / math.e, delta=200)
        ledger.arrive(7, 1000.25 + ledger.offset(7))
        self.assertAlmostEqual(ledger.delay(7), 0.25)


class Receivers(unittest.TestCase):
    def test_the_warm_up_reaches_every_tenant(self):
        for profile in PROFILES.values():
            self.assertEqual(len(set(map(profile.tenant_of, range(1000)))),
                             1000)

    def test_the_long_tail_has_zipf_traffic_and_an_origin_per_tenant(self):
        profile = PROFILES["long-tail"]
        events = Counter(map(profile.tenant_of, range(1000, 101_000)))
        for rank in 1, 2, 10:
            self.assertAlmostEqual(events[rank - 1] * rank, 13_359, delta=1000)
        self.assertEqual(len(set(map(profile.port_of, range(1000)))), 1000)
        for ranks in range(10), range(1000):
            self.assertEqual(sum(map(profile.offers_http2, ranks)),
                             len(ranks) / 2)


class Harness(unittest.TestCase):
    def test_payloads_have_the_requested_size(self):
        for size in 64, 128, 1024, 32768:
            self.assertEqual(len(compact(payload_of(7, size))), size)

    def test_a_response_is_complete_at_its_last_byte(self):
        for rest in (b"content-length: 2\r\n\r\n{}",
                     b"Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n"):
            response = b"HTTP/1.1 201 Created\r\n" + rest
            self.assertEqual([n for n in range(len(response) + 1)
                              if is_complete(response[:n])], [len(response)])

    def test_the_table_marks_a_looser_limit_and_separates_the_harness(self):
        used = dict(server=30, Redis=10, generator=1, receiver=2)
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "convoy-rate.json").write_text(json.dumps(dict(
                best=as_json(Trial(90, 60, 5, 1, 2, used, used)), version="1",
                date="", cores=2, payload=1024, signatures_verified={})))
            table = format_tables(Path(folder), ["svix", "convoy"])
        self.assertIn("| Svix | skipped |", table)
        self.assertIn("| Convoy | none; 90 with p99 < 5 s | 60 | 1,000 | 2,000 "
                      "| 40 (server 30, Redis 10) |", table)

    def test_ratios_compare_results_of_the_same_receiver(self):
        with tempfile.TemporaryDirectory() as folder:
            for name, rate in {
                "postrider-producer": 300, "baseline-producer": 200,
                "postrider-producer-closing": 100, "svix-producer-closing": 25,
            }.items():
                Path(folder, f"{name}.json").write_text(json.dumps(dict(
                    rate=rate, seconds=1, version="1", date="", cores=2,
                    payload=1024, signatures_verified={})))
            table = format_tables(Path(folder),
                                  ["postrider", "svix", "baseline"])
        self.assertIn("| Postrider divided by | Svix | Baseline |", table)
        self.assertIn("| One producer, warm: events/s |  | 1.50 |", table)
        self.assertIn("| One producer, closing: events/s | 4.00 |  |", table)

    def test_the_median_round_is_reported_with_the_figures_of_all(self):
        rounds = [dict(rate=rate) for rate in (30, 10, 20)]
        self.assertEqual(median_round("producer", rounds),
                         dict(rate=20, rounds=[30, 10, 20]))

    def test_only_the_tests_at_ordinary_rates_share_a_stage(self):
        self.assertEqual(in_groups(["rate", "kill"]), [["rate"], ["kill"]])
        self.assertEqual(in_groups(["idle", "kill", "rate", "light"]),
                         [["kill"], ["rate"], ["idle", "light"]])

    def test_explains_wrong_options(self):
        for options, message in {
            "--svix /none": "--svix needs --only live",
            "--only live --systems svix": "needs --svix BIN",
            "--only live --systems svix --svix /none": "/none is not an exec",
            "--only live --systems other": "takes any of postrider, svix",
            "--only live --receivers cold": "takes any of warm, long-tail",
            "--only live --systems baseline": "needs --baseline BIN",
            "--only live --rate 0": "takes an integer from 1",
        }.items():
            run = subprocess.run([BENCH / "compare", *options.split()],
                                 capture_output=True, text=True, timeout=100)
            self.assertEqual(run.returncode, 2)
            self.assertIn(message, run.stderr)


if __name__ == "__main__":
    unittest.main()
