"""<release>/names/<kind>.txt: the public names that a release added.

A name is a (scope, name) pair, stored in lines of `scope: name name ...`.
"""
from collections.abc import Iterable
from itertools import groupby

from releases import Release

Names = Iterable[tuple[str, str]]


def load(kind: str, releases: Iterable[Release]) -> set[tuple[str, str]]:
    files = [release.folder / "names" / f"{kind}.txt" for release in releases]
    lines = [line for file in files for line in file.read_text().splitlines()]
    return {(scope, name)
            for scope, names in (line.rsplit(": ", 1) for line in lines)
            for name in names.split()}


def save(kind: str, release: Release, names: Names) -> None:
    folder = release.folder / "names"
    folder.mkdir(exist_ok=True)
    (folder / f"{kind}.txt").write_text("".join(
        f"{scope}: {' '.join(name for _, name in group)}\n"
        for scope, group in groupby(sorted(names), lambda pair: pair[0])))


def assert_none_gone(released: Names, current: Names) -> None:
    gone = sorted(set(released) - set(current))
    assert not gone, "released names are gone:\n" + "\n".join(
        map(": ".join, gone))
