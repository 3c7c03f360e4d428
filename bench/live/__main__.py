"""Runs each test on each system and writes the tables."""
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
from .measurements import measure_kill, measure_rate
from .network import enter_namespace
from .options import SYSTEMS, read_options
from .processes import Failure, Processes
from .stage import Stage
from .table import format_tables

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


def measure(name: str, test: str, options: Namespace,
            logs: Path) -> dict[str, Any]:
    with (tempfile.TemporaryDirectory(prefix="postrider-live-") as folder,
          Processes(Path(folder)) as processes):
        os.chmod(folder, 0o755)  # PostgreSQL may run as another user.
        processes.callback(keep_logs, processes.folder, logs)
        system = SYSTEMS[name](getattr(options, name), processes)
        version = system.run("--version").partition("\n")[0]
        if test == "rate":
            usage.wait_until_idle(usage.machine_seconds, options.wait)
        stage = Stage(system, options.payload)
        result = (measure_rate(stage, options.rate, options.hold)
                  if test == "rate" else measure_kill(stage))
    return {"version": version, "payload": options.payload,
            "date": time.strftime("%F %R UTC", time.gmtime()),
            "cores": len(os.sched_getaffinity(0)),
            "signatures_verified": stage.receiver.verified, **result}


def main() -> int:
    options = read_options()
    enter_namespace()
    for number in STOP_SIGNALS:
        signal.signal(number, stop)
    _, files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    results = options.out / "live"
    results.mkdir(parents=True, exist_ok=True)
    code = 0
    for test in options.tests:
        for name in options.systems:
            logs = results / f"{name}-{test}"
            try:
                result = measure(name, test, options, logs)
            except (Failure, OSError, HTTPException, TimeoutExpired) as error:
                print(f"bench/compare: the {test} test of {name} failed "
                      f"(logs in {logs}): {error}", file=sys.stderr)
                code = 1
                continue
            logs.with_suffix(".json").write_text(json.dumps(result, indent=1))
    tables = format_tables(results, SYSTEMS)
    results.with_suffix(".md").write_text(tables)
    print(tables)
    print(f"written to {results}.md and {results}/", file=sys.stderr)
    return code


try:
    sys.exit(main())
except (Failure, OSError) as failure:
    print(f"bench/compare: {failure}", file=sys.stderr)
    sys.exit(2)
