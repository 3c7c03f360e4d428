"""Prints how long deliveries take with `http2` on, relative to off.

Each figure is the median ratio of alternating runs on open connections, timed
from the first arrival to the last. Below 1, `http2: true` is faster.
"""
import argparse
import time
import unittest
from statistics import median

from harness import TIMEOUT, migrated_database, node, sql
from web_servers import NAMES, WebServers, publish

ROUND_TRIP_MS = 20
# Bytes, ordering, and the events of a run: directly, and with the round trip.
CASES = [(20, "strict", 100, 4), (20, "none", 600, 128),
         (30_000, "strict", 50, 4), (30_000, "none", 160, 128),
         (100_000, "strict", 30, 4), (100_000, "none", 64, 64)]


def time_run(db, servers, tenant, size, count):
    with servers.arrivals.open("rb") as arrivals:
        arrivals.read()
        publish(db, tenant, size, count)
        deadline = time.monotonic() + TIMEOUT
        began, seen = time.monotonic(), 0
        while seen < count:
            assert time.monotonic() < deadline, f"{tenant}: {seen} of {count}"
            if not seen:
                began = time.monotonic()
            time.sleep(0.001)
            seen += arrivals.read().count(b"\n")
        return time.monotonic() - began


def ratio(db, api, servers, port, size, ordering, count, rounds):
    tenants = {on: f"t{time.monotonic_ns()}-{on}" for on in (False, True)}
    for on, tenant in tenants.items():
        api.call("PUT", f"/v1/tenants/{tenant}", {})
        api.call("POST", "/v1/endpoints", {
            "tenant": tenant, "types": ["*"], "ordering": ordering,
            "http2": on, "url": f"https://127.0.0.1:{port}/{tenant}"})
    ratios = []
    for turn in range(1 + rounds):
        took = {on: time_run(db, servers, tenants[on], size, count)
                for on in sorted(tenants, reverse=turn % 2 == 1)}
        ratios.append(took[True] / took[False])
    return median(ratios[1:])  # the first opens the connections


def print_row(label, cells):
    print(f"{label:18}" + "".join(f"{cell:>10}" for cell in cells), flush=True)


def measure(name, rounds):
    with WebServers() as servers:
        getattr(servers, name)()
        db = servers.enter_context(migrated_database())
        # Wakes the node at once, which shortens the pauses between runs.
        sql(db, f"alter database {db.rpartition('=')[2]} "
                "set postrider.notify = on")
        api, _ = servers.enter_context(node(db))
        routes = {name: servers.port,
                  f"{name}, {ROUND_TRIP_MS} ms": servers.delayed(ROUND_TRIP_MS)}
        for route, (label, port) in enumerate(routes.items()):
            ratios = [ratio(db, api, servers, port, size, ordering,
                            counts[route], rounds)
                      for size, ordering, *counts in CASES]
            print_row(label, [f"{each:.2f}" for each in ratios])


def main():
    parser = argparse.ArgumentParser("bench/http2", description=__doc__)
    parser.add_argument("--servers", nargs="+", choices=NAMES, default=NAMES)
    parser.add_argument("--rounds", type=int, choices=range(1, 100), default=3,
                        metavar="N", help="pairs of runs for each figure (3)")
    options = parser.parse_args()
    print_row("bytes", [case[0] for case in CASES])
    print_row("ordering", [case[1] for case in CASES])
    for name in options.servers:
        try:
            measure(name, options.rounds)
        except unittest.SkipTest as reason:
            print(f"{name}: skipped: {reason}")


if __name__ == "__main__":
    main()
