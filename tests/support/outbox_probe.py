"""Calls the outbox drivers through the program outbox_probe."""
import json
import os
import subprocess
import unittest
from pathlib import Path
from typing import Any

from harness import BINARY, poll

PROBE = os.environ.get("POSTRIDER_OUTBOX_PROBE") or str(
    Path(BINARY).parents[1] / "tests/support/outbox_probe")


class OutboxError(Exception):
    """A `store::error`."""


class Probe:
    def __init__(self) -> None:
        self.process = subprocess.Popen(
            [PROBE], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def call(self, name: str, **arguments: Any) -> Any:
        assert self.process.stdin and self.process.stdout
        print(json.dumps({"call": name, **arguments}), file=self.process.stdin,
              flush=True)
        result = json.loads(self.process.stdout.readline())
        if isinstance(result, dict) and "error" in result:
            raise OutboxError(result["error"])
        return result

    def read(self, **limits: Any) -> list[dict[str, Any]]:
        rows = self.call("read", **limits)
        for row in rows:
            if row["payload"] is not None:
                row["payload"] = bytes.fromhex(row["payload"])
        return rows

    def ids(self, **limits: Any) -> list[str]:
        return [row["id"] for row in self.read(**limits)]

    def acknowledge(self, *published: str, **arguments: Any) -> None:
        self.call("acknowledge", published=published, **arguments)

    def take(self, count: int, **limits: Any) -> list[dict[str, Any]]:
        """Waits for `count` rows and acknowledges them."""
        taken: list[dict[str, Any]] = []
        while len(taken) < count:
            rows = poll(lambda: self.read(rows=count - len(taken), **limits),
                        lambda: f"only {len(taken)} of {count} rows arrived")
            self.acknowledge(*(row["id"] for row in rows))
            taken += rows
        return taken

    def take_ids(self, count: int) -> list[str]:
        return [row["id"] for row in self.take(count)]

    def peak_megabytes(self) -> int:
        status = Path(f"/proc/{self.process.pid}/status").read_text()
        return int(status.split("VmHWM:")[1].split()[0]) // 1024

    def kill(self) -> None:
        if self.process.returncode is None:
            self.process.kill()
            self.process.communicate()


class OutboxTest(unittest.TestCase):
    """`source` holds the default settings; `columns` override its own."""

    source: dict[str, Any]

    def settings(self, **changes: Any) -> dict[str, Any]:
        columns = self.source["columns"] | changes.get("columns", {})
        return self.source | changes | {"columns": columns}

    def probe(self) -> Probe:
        probe = Probe()
        self.addCleanup(probe.kill)
        return probe

    def open(self, **changes: Any) -> Probe:
        probe = self.probe()
        probe.call("open", **self.settings(**changes))
        return probe

    def problems(self, **changes: Any) -> list[str]:
        return self.probe().call("check", **self.settings(**changes))

    def assert_problem(self, pattern: str, **changes: Any) -> str:
        """The check reports this one problem, and opening fails with it."""
        problems = self.problems(**changes)
        self.assertEqual(len(problems), 1, problems)
        self.assertRegex(problems[0], pattern)
        with self.assertRaisesRegex(OutboxError, pattern):
            self.open(**changes)
        return problems[0]
