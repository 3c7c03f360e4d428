"""`postrider bench relay` runs, and fails when its checks find a defect."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import BINARY, environment
from processes import all_pids
from rabbitmq import PROGRAMS

SMALL = ("--streams 8 --events 400 --serial-events 120 --peer-events 60 "
         "--waiting 300 --min-share 0 --min-speedup 0").split()
BROKER_PHASES = {"outbox loop": 120} | {
    f"{way}, {streams}": count
    for way in ("bare publisher", "backlog to RabbitMQ", "table to RabbitMQ")
    for streams, count in (("1 stream", 120), ("8 streams", 400))}
SOURCE_PHASES = {"polling to HTTP": 400, "replication to HTTP": 400}
MEMORY_PHASES = {"memory, polling": 300, "memory, replication": 300,
                 "memory, replication's initial copy": 300}


def processes_in(folder):
    found = []
    for pid in all_pids():
        link = f"/proc/{pid}/cwd"
        try:
            found += [link] if os.readlink(link).startswith(folder) else []
        except OSError:
            pass
    return found


class BenchRelayTest(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        os.chmod(self.folder, 0o755)

    def bench(self, *arguments, code):
        done = subprocess.run(
            [BINARY, "bench", "relay", *arguments], text=True,
            capture_output=True, env=environment() | {"TMPDIR": self.folder})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def report(self, *arguments, code):
        file = Path(self.folder, "report.json")
        self.bench(*SMALL, "--rabbitmq", PROGRAMS, "--report", file, *arguments,
                   code=code)
        return json.loads(file.read_text())

    def test_measures_every_part(self):
        report = self.report(code=0)
        counts = {phase["name"]: phase["count"] for phase in report["phases"]}
        peers = [name for name in counts if name.startswith("pg-trans")]
        self.assertEqual(len(peers), 0 if report["skipped"] else 2)
        self.assertEqual({name: counts[name] for name in counts.keys() - peers},
                         BROKER_PHASES | SOURCE_PHASES | MEMORY_PHASES)
        self.assertEqual(sum(one["required"] for one in report["asserts"]),
                         5 + len(peers))
        self.assertEqual(processes_in(self.folder), [])

    def test_finds_reordering_and_missed_targets(self):
        report = self.report("--receiver-fault", "reorder", "--max-memory", "1",
                             "--only", "rabbitmq,memory", "--watch", "1ms",
                             code=8)
        self.assertEqual({fault.split(":")[0] for fault in report["faults"]
                          if "out of order" in fault}, set(BROKER_PHASES))
        self.assertEqual({one["phase"] for one in report["asserts"]
                          if one["required"] and not one["met"]},
                         set(MEMORY_PHASES))

    def test_compares_write_back_with_the_default(self):
        report = self.report("--only", "write-back", code=0)
        self.assertEqual([phase["count"] for phase in report["phases"]],
                         [300, 400, 300, 400])
        self.assertEqual([one["met"] for one in report["asserts"]], [True] * 3)

    def test_names_a_missing_program(self):
        self.assertIn("contains no rabbitmq-server",
                      self.bench("--rabbitmq", self.folder, code=1))
        self.assertIn("bench/peers", self.bench(
            "--only", "sources", "--peers", self.folder, code=1))


if __name__ == "__main__":
    unittest.main()
