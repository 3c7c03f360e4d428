"""Prints the slowest tests in CTest's JUnit files: slowest.py FOLDER.

Writes the times of all tests to FOLDER/test-times. A test's CPU time includes
the processes that it starts, but not the shared PostgreSQL.
"""

import re
import sys
from pathlib import Path
from xml.etree import ElementTree

COUNT = 20


def cpu_seconds(output: str) -> float:
    """Adds up what with-cpu-time has printed at the end of the output."""
    _, found, times = output.rpartition("CPU time:\n")
    return sum(60 * int(minutes) + float(seconds) for minutes, seconds
               in re.findall(r"(\d+)m([\d.]+)s", times if found else ""))


def main(folder: Path) -> None:
    times = [(float(case.get("time", "0")),
              cpu_seconds(case.findtext("system-out", "")),
              case.get("name", ""), file.name.partition(".")[0])
             for file in folder.glob("*.xml")
             for case in ElementTree.parse(file).iter("testcase")]
    lines = [f"{wall:5.1f} s {cpu:6.1f} s CPU  {name} ({suite})\n"
             for wall, cpu, name, suite in sorted(times, reverse=True)]
    (folder / "test-times").write_text("".join(lines))
    print(*lines[:COUNT], sep="", end="")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
