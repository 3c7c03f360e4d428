"""Names the build targets that some tests need: targets.py BUILD LABELS REGEX.

LABELS and REGEX select tests as CTest's -L and -R do. CTest knows the tests of
a GoogleTest program only once it is built, so they are also read from its
sources.
"""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

TEST = re.compile(r"^TEST(_F|_P)?\(\s*(\w+),\s*(\w+)\s*\)", re.MULTILINE)
INSTANCE = re.compile(r"^INSTANTIATE_TEST_SUITE_P\(\s*(\w+),", re.MULTILINE)

# A test's name, its label and the targets that it needs.
Test = tuple[str, str, list[str]]


def names_in(source: str) -> Iterator[str]:
    for kind, suite, test in TEST.findall(source):
        if kind == "_P":
            for prefix in INSTANCE.findall(source):
                yield f"{prefix}/{suite}.{test}/"
        else:
            yield f"{suite}.{test}"


def tests_in_sources(programs: list[list[str]]) -> Iterator[Test]:
    for program, label, *files in programs:
        if label == "http2":
            continue
        prefixes = ["", "http2."] if [program, "http2"] in programs else [""]
        for file in files:
            for name in names_in(Path(file).read_text()):
                for prefix in prefixes:
                    yield prefix + name, label, [program]


def tests_in_ctest(build: Path, programs: set[str]) -> Iterator[Test]:
    listing = subprocess.run(["ctest", "--show-only=json-v1"], cwd=build,
                             capture_output=True, check=True).stdout
    for test in json.loads(listing)["tests"]:
        labels = [label for entry in test.get("properties", [])
                  if entry["name"] == "LABELS" for label in entry["value"]]
        program = programs & {
            test["name"].partition("/")[0],
            *(Path(word).name for word in test.get("command", []))}
        # The test that stands for a program that is not built has no label.
        for label in labels:
            yield test["name"], label, list(program) or [f"{label}_tests"]


def main(build: Path, labels: str, pattern: str) -> None:
    programs = [line.split("\t") for line in
                (build / "test-programs.txt").read_text().splitlines()]
    tests = [*tests_in_sources(programs),
             *tests_in_ctest(build, {program[0] for program in programs})]
    print(*sorted({target for name, label, targets in tests
                   if re.fullmatch(labels, label) and re.search(pattern, name)
                   for target in targets}))


if __name__ == "__main__":
    try:
        main(Path(sys.argv[1]), *sys.argv[2:])
    except re.error as error:
        sys.exit(f"tests/run: invalid regular expression: {error}")
