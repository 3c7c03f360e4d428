"""What Composer loads from the namespace Postrider, except `@internal`."""
import json
import re
from pathlib import Path

from .library import Declaration, Library, parameters
from .outline import STRING, Outline

INTERNAL = r"/\*\*(?:(?!\*/)(?s:.))*@internal(?s:.*?)\*/"
HIDDEN = r"\b(private|protected)\b"
FUNCTION = r"\bfunction &?(\w+)\s*\((\d+)\)"
CONSTANT = r"\b(?:const|case) (?:\w+ )?(\w+)"
CLASS = r"\b(?:class|interface|enum|trait) (\w+)([^{]*)\{(\d+)\}"


def public_statements(text: str) -> list[str]:
    return [statement for statement in re.split(r"(?<=[;}])", text)
            if not re.search(HIDDEN, statement)]


def variables(text: str) -> list[str]:
    return re.findall(r"\$(\w+)", text)


def read_members(source: Outline, body: str, declaration: Declaration) -> None:
    for statement in public_statements(body):
        if function := re.search(FUNCTION, statement):
            listed = source[function[2]]
            declaration.members[function[1]] = parameters(variables(listed))
            properties = [name for one in listed.split(",")
                          if re.search(r"\b(public|readonly)\b", one)
                          and not re.search(HIDDEN, one)
                          for name in variables(one)]
        else:
            properties = variables(statement)
            declaration.members |= {
                name: [] for name in re.findall(CONSTANT, statement)}
        declaration.members |= {f"${name}": [] for name in properties}


def statements_of(path: Path) -> list[tuple[Outline, str]]:
    source = Outline(re.sub(INTERNAL, " private ", path.read_text("utf-8")),
                     STRING)
    if not re.search(r"\bnamespace Postrider;", source.top):
        return []
    return [(source, statement) for statement in public_statements(source.top)
            if not re.match(r"\s*use ", statement)]


def read(folder: Path) -> Library:
    manifest = json.loads((folder / "composer.json").read_text("utf-8"))
    autoload = manifest["autoload"]
    library = Library(manifest["name"])
    for path in (folder / autoload["psr-4"]["Postrider\\"]).glob("*.php"):
        for source, statement in statements_of(path):
            # The autoloader finds a class only in the file of its name.
            if (found := re.search(CLASS, statement)) and found[1] == path.stem:
                declaration = library.declare(found[1])
                declaration.bases = re.findall(r"\b[A-Z]\w*", found[2])
                read_members(source, source[found[3]], declaration)
    for name in autoload["files"]:
        for source, statement in statements_of(folder / name):
            if found := re.search(FUNCTION, statement):
                library.declare(found[1]).parameters = parameters(
                    variables(source[found[2]]))
            elif found := re.search(CONSTANT, statement):
                library.declare(found[1])
    library.exports = {name: name for name in library.declarations}
    return library
