"""The capitalized names of a Go package. Callers cannot name parameters."""
import re
from pathlib import Path

from .library import Declaration, Library
from .outline import STRING, Outline

NAMES = r"\w+(?:, *\w+)*"
EMBEDDED = r'\s*\*?(?:\w+\.)?(\w+)\s*(".*")?\s*'


def exported(names: str) -> list[str]:
    return re.findall(r"\b[A-Z]\w*", names)


def read_members(body: str, declaration: Declaration) -> None:
    for line in re.split("[\n;]", body):
        if embedded := re.fullmatch(EMBEDDED, line):
            declaration.bases.append(embedded[1])
            names = embedded[1]
        else:
            names = "".join(re.findall(rf"^\s*({NAMES})", line))
        declaration.members |= {name: [] for name in exported(names)}


def read_file(source: Outline, library: Library) -> None:
    for receiver, name in re.findall(r"(?m)^func (?:\((\d+)\) )?([A-Z]\w*)",
                                     source.top):
        if receiver:
            owner = re.findall(r"[A-Za-z_]\w*", source[receiver])[-1]
            library.declare(owner).members[name] = []
        else:
            library.declare(name)
    for group, single in re.findall(
            r"(?m)^(?:type|var|const) (?:\((\d+)\)|(.*))", source.top):
        for names, body in re.findall(
                rf"(?m)^\s*({NAMES})(?:\[\d+\])?"
                r"(?: +(?:struct|interface) *\{(\d+)\})?",
                source[group] if group else single):
            for name in re.findall(r"\w+", names):
                declaration = library.declare(name)
                if body:
                    read_members(source[body], declaration)


def read(folder: Path) -> Library:
    library = Library(re.findall(r"(?m)^module (\S+)",
                                 (folder / "go.mod").read_text("utf-8"))[0])
    for path in folder.glob("*.go"):
        if not path.name.endswith("_test.go"):
            read_file(Outline(path.read_text("utf-8"), f"{STRING}|`[^`]*`"),
                      library)
    library.exports = {name: name for name in library.declarations
                       if exported(name)}
    return library
