"""Reads /proc, from which a process can disappear at any time."""
import os
from contextlib import suppress
from pathlib import Path


def all_pids() -> list[int]:
    # Path.glob raises ProcessLookupError if a process exits during the scan.
    return [int(name) for name in os.listdir("/proc") if name.isdigit()]


def stat_fields(pid: int) -> list[bytes]:
    """The fields of `stat` after the name, or none if the process is gone."""
    with suppress(OSError):
        stat = Path(f"/proc/{pid}/stat").read_bytes()
        return stat.rpartition(b") ")[2].split()
    return []


def children_of(parent: int) -> list[int]:
    return [pid for pid in all_pids()
            if stat_fields(pid)[1:2] == [b"%d" % parent]]


def has_exited(pid: int) -> bool:
    return stat_fields(pid)[:1] in ([], [b"Z"])
