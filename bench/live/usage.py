"""CPU time and memory of process trees, from /proc."""
import os
import re
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

TICKS = os.sysconf("SC_CLK_TCK")


def own_seconds(pid: int) -> float:
    """As clock_getcpuclockid does. Ticks are too coarse for an idle server."""
    return time.clock_gettime(~pid << 3 | 2)


def members(roots: dict[int, str]) -> Iterator[tuple[str, int, float]]:
    """Component, pid and CPU seconds, including those of exited children."""
    parents, seconds = {}, {}
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with suppress(OSError):
            stat = Path(f"/proc/{pid}/stat").read_bytes()
            fields = stat.rpartition(b")")[2].split()
            seconds[pid] = own_seconds(pid) + sum(
                map(int, fields[13:15])) / TICKS
            parents[pid] = int(fields[1])
    for pid in parents:
        ancestor = pid
        while ancestor and ancestor not in roots:
            ancestor = parents.get(ancestor, 0)
        if ancestor:
            yield roots[ancestor], pid, seconds[pid]


def cpu_seconds(roots: dict[int, str]) -> dict[str, float]:
    total: dict[str, float] = defaultdict(float)
    for component, _, seconds in members(roots):
        total[component] += seconds
    return total


def pss_mib(roots: dict[int, str]) -> dict[str, float]:
    total: dict[str, float] = defaultdict(float)
    for component, pid, _ in members(roots):
        with suppress(OSError):
            rollup = Path(f"/proc/{pid}/smaps_rollup").read_text()
            if found := re.search(r"^Pss: +(\d+)", rollup, re.M):
                total[component] += int(found[1]) / 1024
    return {component: round(mib) for component, mib in total.items()}


def machine_seconds() -> float:
    ticks = list(map(int, Path("/proc/stat").read_text().split()[1:9]))
    idle, io_wait = ticks[3:5]
    return (sum(ticks) - idle - io_wait) / TICKS


def wait_until_idle(clock: Callable[[], float], longest: int) -> None:
    for _ in range(longest):
        before = clock()
        time.sleep(1)
        if clock() - before < 0.15:
            return
