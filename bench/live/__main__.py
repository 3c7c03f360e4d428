"""Runs each test on each system and writes the tables."""
import itertools
import json
import os
import resource
import shutil
import signal
import sys
import tempfile
import time
from argparse import Namespace
from http.client import HTTPException
from pathlib import Path
from subprocess import TimeoutExpired
from typing import Any

from . import usage
from .measurements import measure
from .network import enter_namespace
from .options import SYSTEMS, read_options
from .processes import Failure, Processes
from .profiles import PROFILES
from .stage import Stage
from .table import format_tables, median_round, result_name

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def stop(*_: object) -> None:
    for number in STOP_SIGNALS:  # A second signal must not end the cleanup.
        signal.signal(number, signal.SIG_IGN)
    sys.exit(130)


def keep_logs(folder: Path, destination: Path) -> None:
    destination.mkdir(exist_ok=True)
    for log in [*folder.glob("*.log"), *folder.glob("pg/log")]:
        name = "PostgreSQL.log" if log.name == "log" else log.name
        shutil.copy(log, destination / name.replace(" ", "-"))


def run_test(name: str, test: str, receiver: str, rate: int | None,
             options: Namespace, logs: Path) -> dict[str, Any]:
    with (tempfile.TemporaryDirectory(prefix="postrider-live-") as folder,
          Processes(Path(folder)) as processes):
        os.chmod(folder, 0o755)  # PostgreSQL may run as another user.
        processes.callback(keep_logs, processes.folder, logs)
        system = SYSTEMS[name](getattr(options, name), processes,
                               PROFILES[receiver])
        version = system.run("--version").partition("\n")[0]
        if test != "kill":
            usage.wait_until_idle(usage.machine_seconds, options.wait)
        stage = Stage(system, options.payload)
        result = measure(test, stage, rate, options.hold)
    return {"version": version, "payload": options.payload,
            "date": time.strftime("%F %R UTC", time.gmtime()),
            "cores": len(os.sched_getaffinity(0)),
            "signatures_verified": stage.receiver.verified, **result}


def run_rounds(test: str, receiver: str, options: Namespace,
               results: Path) -> bool:
    """The systems take turns, in reverse order in every other round."""
    rounds: dict[str, list[dict[str, Any]]] = {
        name: [] for name in options.systems}
    good = True
    for turn in range(1 if test == "kill" else options.rounds):
        for name in options.systems[::-1 if turn % 2 else 1]:
            print(f"{test} test, {receiver} receiver, round {turn + 1}",
                  file=sys.stderr)
            logs = results / result_name(name, test, receiver)
            # A later search starts at the last one's result.
            best = rounds[name][-1].get("best") if rounds[name] else None
            try:
                rounds[name].append(run_test(
                    name, test, receiver,
                    best["rate"] if best else options.rate, options, logs))
            except (Failure, OSError, HTTPException, TimeoutExpired) as error:
                print(f"bench/compare: the {test} test of {name} failed "
                      f"(logs in {logs}): {error}", file=sys.stderr)
                good = False
                continue
            logs.with_suffix(".json").write_text(
                json.dumps(median_round(test, rounds[name]), indent=1))
    return good


def main() -> int:
    options = read_options()
    enter_namespace()
    for number in STOP_SIGNALS:
        signal.signal(number, stop)
    _, files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    results = options.out / "live"
    results.mkdir(parents=True, exist_ok=True)
    passed = [run_rounds(test, receiver, options, results) for test, receiver
              in itertools.product(options.tests, options.receivers)]
    tables = format_tables(results, SYSTEMS)
    results.with_suffix(".md").write_text(tables)
    print(tables)
    print(f"written to {results}.md and {results}/", file=sys.stderr)
    return 0 if all(passed) else 1


try:
    sys.exit(main())
except (Failure, OSError) as failure:
    print(f"bench/compare: {failure}", file=sys.stderr)
    sys.exit(2)
