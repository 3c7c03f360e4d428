"""What src/index.ts exports. Callers cannot name parameters."""
import json
import re
from pathlib import Path

from .library import Declaration, Library
from .outline import STRING, Outline

TEMPLATE = r"`(?:\\.|\$\{[^{}]*\}|[^`\\])*`"
# A slash divides unless it follows an operator, a bracket or `return`.
REGEX = (r"(?:(?<=[(,=:[!&|?>;{])|(?<=return))\s*"
         r"/(?![/*])(?:\\.|\[(?:\\.|[^]\\\n])*\]|[^/\\\n[])+/")
DECLARATION = (r"(?m)^(export )?(?:abstract |async )?"
               r"(class|interface|type|function|const) (\w+)"
               r"(?:([^;{]*)\{(\d+)\})?")
MEMBER = (r"(?:^|(?<=[;}]))\s*((?:(?:public|readonly|static|async|override|"
          r"abstract|declare|get|set) )*)(\w+)[?!]?\s*(?:\((\d+)\)|[<:=;])")


def read_members(source: Outline, body: str) -> dict[str, list[str]]:
    names = []
    for modifiers, name, listed in re.findall(MEMBER, body):
        if name == "constructor":
            names += re.findall(
                r"(?:^|,)\s*(?:(?:public|readonly|override) )+(\w+)",
                source[listed])
        else:
            names.append(f"static.{name}" if "static" in modifiers else name)
    return {name: [] for name in names}


def read_module(path: Path, library: Library) -> dict[str, str]:
    """Adds its declarations to `library`, and returns what it exports."""
    source = Outline(path.read_text("utf-8"), f"{STRING}|{TEMPLATE}|{REGEX}")
    exports = {}
    for export, kind, name, head, body in re.findall(DECLARATION, source.top):
        declaration = Declaration()
        if body and kind in ("class", "interface", "type"):
            bases = re.sub(r"<.*?>|\b(extends|implements)\b", "", head)
            declaration = Declaration(
                members=read_members(source, source[body]),
                bases=re.findall(r"[A-Za-z_]\w*", bases))
        if export:
            library.declarations[name] = declaration
            exports[name] = name
        else:
            library.declarations.setdefault(name, declaration)
    for listed, module in re.findall(
            r'(?m)^export (?:type )?(?:\*|\{(\d+)\}) from "(\S+)\.js"',
            source.top):
        offered = read_module(path.parent / f"{module}.ts", library)
        exports |= offered if not listed else {
            alias or name: offered[name] for name, alias in re.findall(
                r"(?:type )?(\w+)(?: as (\w+))?", source[listed])
            if name in offered}
    return exports


def read(folder: Path) -> Library:
    manifest = json.loads((folder / "package.json").read_text("utf-8"))
    library = Library(manifest["name"])
    for path in sorted((folder / "src").glob("*.ts")):  # for base types
        read_module(path, library)
    library.exports = read_module(folder / "src/index.ts", library)
    return library
