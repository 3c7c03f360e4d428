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
from collections import defaultdict
from collections.abc import Callable
from http.client import HTTPException
from pathlib import Path
from subprocess import TimeoutExpired

from . import usage
from .measurements import in_groups, measure
from .network import enter_namespace
from .options import SYSTEMS, read_options
from .processes import Failure, Processes
from .profiles import PROFILES
from .stage import Stage
from .table import Result, format_tables, median_round, result_name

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


def run_tests(name: str, tests: list[str], receiver: str, rate: int | None,
              options: Namespace, logs: Path,
              record: Callable[[str, str, Result], None]) -> None:
    with (tempfile.TemporaryDirectory(prefix="postrider-live-") as folder,
          Processes(Path(folder)) as processes):
        os.chmod(folder, 0o755)  # PostgreSQL may run as another user.
        processes.callback(keep_logs, processes.folder, logs)
        system = SYSTEMS[name](getattr(options, name), processes,
                               PROFILES[receiver])
        version = system.run("--version").partition("\n")[0]
        if tests != ["kill"]:
            usage.wait_until_idle(usage.machine_seconds, options.wait)
        stage = Stage(system, options.payload)
        for test in tests:
            result = measure(test, stage, rate, options.hold)
            record(name, test, {
                "version": version, "payload": options.payload,
                "date": time.strftime("%F %R UTC", time.gmtime()),
                "cores": len(os.sched_getaffinity(0)),
                "signatures_verified": dict(stage.receiver.verified),
                **result})


def run_rounds(tests: list[str], receiver: str, options: Namespace,
               results: Path) -> bool:
    """The systems take turns, in reverse order in every other round."""
    rounds: dict[tuple[str, str], list[Result]] = defaultdict(list)

    def record(name: str, test: str, result: Result) -> None:
        rounds[name, test].append(result)
        (results / f"{result_name(name, test, receiver)}.json").write_text(
            json.dumps(median_round(test, rounds[name, test]), indent=1))

    good = True
    for turn in range(1 if tests == ["kill"] else options.rounds):
        for name in options.systems[::-1 if turn % 2 else 1]:
            print(f"{', '.join(tests)}: {receiver} receiver, round {turn + 1}",
                  file=sys.stderr)
            logs = results / result_name(name, tests[0], receiver)
            rate = options.rate
            for search in rounds[name, "rate"]:
                rate = search["best"]["rate"] if search["best"] else rate
            try:
                run_tests(name, tests, receiver, rate, options, logs, record)
            except (Failure, OSError, HTTPException, TimeoutExpired) as error:
                print(f"bench/compare: a test of {name} failed "
                      f"(logs in {logs}): {error}", file=sys.stderr)
                good = False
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
    passed = [run_rounds(tests, receiver, options, results) for tests, receiver
              in itertools.product(in_groups(options.tests), options.receivers)]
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
