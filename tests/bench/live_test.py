"""The rate search, accounting and options of bench/compare --only live."""
import json
import math
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BENCH = Path(__file__).resolve().parents[2] / "bench"
sys.path.insert(0, str(BENCH))
from live.generator import is_complete  # noqa: E402
from live.ledger import Ledger  # noqa: E402
from live.measurements import as_json  # noqa: E402
from live.search import Trial, bracket, highest_held  # noqa: E402
from live.table import format_tables  # noqa: E402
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

    def test_explains_wrong_options(self):
        for options, message in {
            "--svix /none": "--svix needs --only live",
            "--only live --systems svix": "needs --svix BIN",
            "--only live --systems svix --svix /none": "/none is not an exec",
            "--only live --systems other": "takes any of postrider, svix",
            "--only live --rate 0": "takes an integer from 1",
        }.items():
            run = subprocess.run([BENCH / "compare", *options.split()],
                                 capture_output=True, text=True, timeout=100)
            self.assertEqual(run.returncode, 2)
            self.assertIn(message, run.stderr)


if __name__ == "__main__":
    unittest.main()
