"""The table in releases.txt."""
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent


@dataclass(frozen=True)
class Release:
    version: str
    schema: int
    folder: Path

    def includes(self, version: str) -> bool:
        """Whether it is that release or a later one."""
        return self.schema >= RELEASES[version].schema


RELEASES = {
    version: Release(version, int(schema), HERE / folder)
    for line in (HERE / "releases.txt").read_text().splitlines()
    if not line.startswith("#")
    for version, _, schema, folder in [line.split()]}
LATEST = list(RELEASES.values())[-1]
