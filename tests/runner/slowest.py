"""Prints the slowest tests in CTest's JUnit files: slowest.py FOLDER."""

import sys
from pathlib import Path
from xml.etree import ElementTree

COUNT = 20


def main(folder: Path) -> None:
    times = [(float(case.get("time", "0")), case.get("name", ""))
             for file in folder.glob("*.xml")
             for case in ElementTree.parse(file).iter("testcase")]
    for seconds, name in sorted(times, reverse=True)[:COUNT]:
        print(f"{seconds:5.0f} s  {name}")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
