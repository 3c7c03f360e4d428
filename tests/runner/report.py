"""Sums up a test run: report.py FOLDER [SUITE_LEFT_OUT...].

FOLDER holds CTest's JUnit files, named SUITE.*.xml, and the names of other
checks in the files `passed`, `failed` and `skipped`. Each line of the file
`cpu` has a suite and CPU seconds. Prints each suite's CPU time, names each
failed and skipped test, prints the totals, and exits with 1 if a test failed or
none passed. Writes a regular expression for the failed tests and checks to the
file `failed-filter`.
"""

import re
import sys
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree

GOOGLETEST = re.compile(
    r"^\[ RUN      \] (\S+)\n(.*?)\[ +(OK|SKIPPED|FAILED) +\] \1\b",
    re.MULTILINE | re.DOTALL)
# How node:test and unittest report their counts.
SCRIPT_PASSED = re.compile(r"^(?:[#ℹ] pass|Ran) (\d+)", re.MULTILINE)
# unittest names a skipped case only when it is verbose, but always counts it.
SCRIPT_SKIP = re.compile(
    r"^(\w+) \(\S+\)(?:\n.*)? \.\.\. skipped .(.*).$", re.MULTILINE)
SCRIPT_SKIPPED = re.compile(r"^(?:OK|FAILED) \(.*skipped=(\d+)", re.MULTILINE)


@dataclass
class Totals:
    passed: int = 0
    failed: list[str] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)

    def add(self, case: ElementTree.Element) -> None:
        """Adds one CTest test, which may have run many test cases."""
        name = case.get("name", "")
        output = case.findtext("system-out", "").rsplit("CPU time:\n", 1)[0]
        inner = GOOGLETEST.findall(output)
        for test, text, result in inner:
            if result == "OK":
                self.passed += 1
            elif result == "SKIPPED":
                self.skip(test, text.rpartition("Skipped\n")[2])
            else:
                self.failed.append(test)

        skipped_cases = self.add_script_skips(name, output)
        if case.get("status") == "run":
            if "[==========]" not in output:
                count = SCRIPT_PASSED.search(output)
                self.passed += int(count[1]) - skipped_cases if count else 1
        elif skipped_itself(case):
            if not inner:
                self.skip(name, output)
        elif all(result != "FAILED" for _, _, result in inner):
            self.failed.append(name)  # crashed, timed out, leaked or missing

    def add_script_skips(self, name: str, output: str) -> int:
        """Adds the cases that unittest skipped, and returns their number."""
        count = sum(map(int, SCRIPT_SKIPPED.findall(output)))
        named = SCRIPT_SKIP.findall(output)
        for test, reason in named:
            self.skip(f"{name}.{test}", reason)
        for _ in range(count - len(named)):
            self.skip(name, "one case; run the script with -v for its name")
        return count

    def skip(self, name: str, reason: str) -> None:
        self.skipped.append(f"{name}: {' '.join(reason.split())}")


def skipped_itself(case: ElementTree.Element) -> bool:
    """CTest also reports a test as skipped when its program is missing."""
    mark = case.find("skipped")
    return mark is not None and mark.get("message", "").startswith("SKIP_")


def lines_of(file: Path) -> list[str]:
    return file.read_text().splitlines() if file.exists() else []


def filter_for(names: list[str]) -> str:
    """Escapes only what is special to CTest, bash and Python alike."""
    return "|".join("^" + re.sub(r"[][(){}.*+?|^$\\]", r"\\\g<0>", name) + "$"
                    for name in names)


def print_suites(folder: Path, passed: Counter[str],
                 left_out: list[str]) -> None:
    seconds: dict[str, float] = {}
    for suite, time in map(str.split, lines_of(folder / "cpu")):
        seconds[suite] = seconds.get(suite, 0) + float(time)
    for suite, total in seconds.items():
        count = f" ({passed[suite]} passed)" if suite in passed else ""
        print(f"{total:5.0f} s  of CPU time for {suite}{count}")
    if left_out:
        print("suites left out:", ", ".join(left_out))


def main(folder: Path, left_out: list[str]) -> int:
    totals = Totals(len(lines_of(folder / "passed")),
                    lines_of(folder / "failed"), lines_of(folder / "skipped"))
    to_repeat = list(totals.failed)
    passed: Counter[str] = Counter()
    for file in sorted(folder.glob("*.xml")):
        before = totals.passed
        for case in ElementTree.parse(file).iter("testcase"):
            totals.add(case)
            if case.get("status") != "run" and not skipped_itself(case):
                to_repeat.append(case.get("name", ""))
        passed[file.name.partition(".")[0]] += totals.passed - before
    (folder / "failed-filter").write_text(filter_for(to_repeat))
    print_suites(folder, passed, left_out)
    for line in totals.skipped:
        print("skipped:", line)
    for line in totals.failed:
        print("FAILED:", line)
    print(f"{totals.passed} passed, {len(totals.failed)} failed, "
          f"{len(totals.skipped)} skipped")
    return 0 if totals.passed and not totals.failed else 1


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), sys.argv[2:]))
