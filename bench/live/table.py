"""Formats the results that runs have left in a directory."""
import json
from collections.abc import Iterable
from pathlib import Path
from typing import Any

HARNESS = ("generator", "receiver")


def stack(usage: dict[str, float]) -> str:
    parts = {name: used for name, used in usage.items() if name not in HARNESS}
    each = ", ".join(f"{name} {used:,}" for name, used in parts.items())
    return f"{sum(parts.values()):,} ({each})"


def rate_cells(result: dict[str, Any]) -> list[object]:
    if not (best := result["best"]):
        lowest = min(trial["rate"] for trial in result["trials"])
        return [f"none, down to {lowest:,}"]
    rate = f"{best['rate']:,}"
    if best["limit"] != 1:
        rate = f"none; {rate} with p99 < {best['limit']} s"
    return [rate, best["seconds"], f"{best['p50'] * 1000:,.0f}",
            f"{best['p99'] * 1000:,.0f}", stack(best["cpu_us"]),
            stack(best["pss_mib"]),
            " + ".join(str(best["cpu_us"][name]) for name in HARNESS),
            best["other_cores"]]


def kill_cells(result: dict[str, Any]) -> list[object]:
    complete = result["lost"] + result["not_arrived"] == 0
    return [f"{result['acknowledged']:,}", result["lost"],
            f"{result['not_arrived']} in {result['waited_seconds']} s",
            result["duplicated"], result["arrived_after_kill"],
            result["recovery_seconds"] if complete else "incomplete"]


TABLES = {
    "rate": (rate_cells, [
        "Highest rate", "events/s with p99 < 1 s", "held, s", "p50, ms",
        "p99, ms", "CPU per event, µs", "PSS, MiB", "generator + receiver, µs",
        "other processes, cores"]),
    "kill": (kill_cells, [
        "After kill -9", "acknowledged", "lost", "not arrived", "duplicated",
        "arrived after the kill", "recovery, s"]),
}


def format_tables(folder: Path, systems: Iterable[str]) -> str:
    lines, sources = [], []
    for test, (cells_of, heading) in TABLES.items():
        rows = [heading, ["---"] * len(heading)]
        for system in systems:
            cells: list[object] = ["skipped"]
            if (file := folder / f"{system}-{test}.json").exists():
                result = json.loads(file.read_text())
                cells = cells_of(result)
                sources.append(
                    f"- {system.title()}, {test}: {result['version']}, "
                    f"{result['date']}, "
                    f"{result['cores']} cores, {result['payload']} bytes, "
                    + " and ".join(result["signatures_verified"]))
            padding = [""] * (len(heading) - len(cells) - 1)
            rows.append([system.title(), *map(str, cells), *padding])
        lines += [f"| {' | '.join(row)} |" for row in rows] + [""]
    return "\n".join(lines + sources) + "\n"
