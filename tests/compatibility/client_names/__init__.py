"""Collects the public names of the libraries in clients/ from their source.

It runs no compiler, so that the test needs only Python. Each language's module
has `read(folder)`, which returns a `Library`.
"""
from collections.abc import Iterable
from pathlib import Path

from name_files import Names
from releases import Release

from . import go, php, python, typescript

READERS = {"go": go.read, "php": php.read, "python": python.read,
           "typescript": typescript.read}


def collect(language: str, clients: Path) -> Names:
    return READERS[language](clients / language).names()


def with_clients(releases: Iterable[Release]) -> list[Release]:
    return [release for release in releases if release.includes("0.3.0")]
