"""Formats the results that runs have left in a directory."""
import itertools
import json
from collections.abc import Callable, Collection, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from .profiles import PROFILES

HARNESS = ("generator", "receiver")
Result = dict[str, Any]


def total(usage: dict[str, float]) -> float:
    return round(sum(used for name, used in usage.items()
                     if name not in HARNESS), 2)


def stack(usage: dict[str, float]) -> str:
    each = ", ".join(f"{name} {used:,}" for name, used in usage.items()
                     if name not in HARNESS)
    return f"{total(usage):,} ({each})"


def receiver_cells(trial: Result) -> list[object]:
    if "retried" not in trial:  # Written by an earlier release.
        return []
    handshakes = trial["handshakes_per_event"]
    return [f"{handshakes:.3f}",
            f"{trial['resumed_share']:.0%}" if handshakes else "",
            f"{trial['retried']:,}"]


def rate_cells(result: Result) -> list[object]:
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
            best["other_cores"], *receiver_cells(best)]


def kill_cells(result: Result) -> list[object]:
    complete = result["lost"] + result["not_arrived"] == 0
    return [f"{result['acknowledged']:,}", result["lost"],
            f"{result['not_arrived']} in {result['waited_seconds']} s",
            result["duplicated"], result["arrived_after_kill"],
            result["recovery_seconds"] if complete else "incomplete"]


def steady_cells(result: Result) -> list[object]:
    return [f"{result['rate']:,}", result["seconds"],
            f"{result['p50'] * 1000:,.2f}", f"{result['p99'] * 1000:,.1f}",
            stack(result["cpu_us"]), f"{result['commits_per_event']:.2f}",
            result["other_cores"], *receiver_cells(result)]


def producer_cells(result: Result) -> list[object]:
    return [f"{result['rate']:,.0f}", result["seconds"]]


def idle_cells(result: Result) -> list[object]:
    delay = result["sql_event"]
    return [stack(result["cpu_percent"]), result["seconds"],
            "" if delay is None else f"{delay * 1000:,.0f}"]


class Table(NamedTuple):
    title: str
    columns: list[str]
    cells_of: Callable[[Result], list[object]]
    # What is compared between systems. The first also ranks the rounds.
    figures: dict[str, Callable[[Result], Any]]


RECEIVER_COLUMNS = ["handshakes per event", "resumed", "retried"]
STEADY_COLUMNS = [
    "events/s", "held, s", "p50, ms", "p99, ms", "CPU per event, µs",
    "commits per event", "other processes, cores", *RECEIVER_COLUMNS]
TABLES = {
    "rate": Table("Highest rate", [
        "events/s with p99 < 1 s", "held, s", "p50, ms", "p99, ms",
        "CPU per event, µs", "PSS, MiB", "generator + receiver, µs",
        "other processes, cores", *RECEIVER_COLUMNS], rate_cells, {
        "events/s": lambda result: (result["best"] or {"rate": 0})["rate"]}),
    "kill": Table("After kill -9", [
        "acknowledged", "lost", "not arrived", "duplicated",
        "arrived after the kill", "recovery, s"], kill_cells, {}),
    "steady": Table("Steady traffic", STEADY_COLUMNS, steady_cells, {
        "PostgreSQL's CPU": lambda result: result["cpu_us"]["PostgreSQL"],
        "server's CPU": lambda result: result["cpu_us"]["server"],
        "commits": lambda result: result["commits_per_event"]}),
    "light": Table("Light traffic", STEADY_COLUMNS, steady_cells, {
        "p50": lambda result: result["p50"]}),
    "producer": Table("One producer", ["events/s", "held, s"], producer_cells, {
        "events/s": lambda result: result["rate"]}),
    "idle": Table("Idle", [
        "CPU, % of a core", "quiet for, s", "then an event by SQL, ms"],
        idle_cells, {"CPU": lambda result: total(result["cpu_percent"])}),
}


def result_name(system: str, test: str, receiver: str) -> str:
    return f"{system}-{test}" + ("" if receiver == "warm" else f"-{receiver}")


def median_round(test: str, rounds: list[Result]) -> Result:
    """Of an even number, the lower of the two in the middle."""
    if len(rounds) == 1:
        return rounds[0]
    figure = next(iter(TABLES[test].figures.values()))
    median = sorted(rounds, key=figure)[(len(rounds) - 1) // 2]
    return {**median, "rounds": list(map(figure, rounds))}


def markdown(heading: list[str], rows: Sequence[Sequence[object]]) -> list[str]:
    padded = [[*map(str, row), *[""] * (len(heading) - len(row))]
              for row in [heading, ["---"] * len(heading), *rows]]
    return [f"| {' | '.join(row)} |" for row in padded] + [""]


def source(result: Result) -> str:
    parts = [result["version"], result["date"], f"{result['cores']} cores",
             f"{result['payload']} bytes",
             " and ".join(result["signatures_verified"])]
    if "rounds" in result:
        parts.append("median of " + " / ".join(
            f"{figure:.4g}" if figure < 100 else f"{figure:.0f}"
            for figure in result["rounds"]))
    return ", ".join(parts)


def ratio(ours: float, theirs: float) -> str:
    return f"{ours / theirs:.2f}" if theirs else ""


def format_tables(folder: Path, systems: Collection[str]) -> str:
    lines, ratios, sources = [], [], []
    others = [system for system in systems if system != "postrider"]
    for (test, table), receiver in itertools.product(TABLES.items(), PROFILES):
        files = {system: folder / f"{result_name(system, test, receiver)}.json"
                 for system in systems}
        results = {system: json.loads(file.read_text())
                   for system, file in files.items() if file.exists()}
        if not results:
            continue
        title = f"{table.title}, {receiver}"
        lines += markdown([title, *table.columns], [
            [system.title(), *(table.cells_of(results[system])
                               if system in results else ["skipped"])]
            for system in systems])
        sources += [f"- {system.title()}, {test}, {receiver}: {source(result)}"
                    for system, result in results.items()]
        if "postrider" in results and len(results) > 1:
            ratios += [[f"{title}: {name}", *(
                ratio(figure(results["postrider"]), figure(results[system]))
                if system in results else "" for system in others)]
                for name, figure in table.figures.items()]
    if ratios:
        lines += markdown(["Postrider divided by", *map(str.title, others)],
                          ratios)
    return "\n".join(lines + sources) + "\n"
