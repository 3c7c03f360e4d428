"""The table in releases.txt."""
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]


@dataclass(frozen=True)
class Release:
    version: str
    commit: str
    schema: int
    folder: Path

    def includes(self, version: str) -> bool:
        """Whether it is that release or a later one."""
        versions = list(RELEASES)
        return versions.index(self.version) >= versions.index(version)

    def earlier(self) -> list["Release"]:
        return [one for one in RELEASES.values()
                if not one.includes(self.version)]


RELEASES = {
    version: Release(version, commit, int(schema), HERE / folder)
    for line in (HERE / "releases.txt").read_text().splitlines()
    if not line.startswith("#")
    for version, commit, schema, folder in [line.split()]}
LATEST = list(RELEASES.values())[-1]
