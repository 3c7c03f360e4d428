"""The `__all__` of the Python package, which is not imported.

Importing it would need its dependencies.
"""
import ast
from pathlib import Path

from .library import Declaration, Library, parameters

FUNCTIONS = ast.FunctionDef, ast.AsyncFunctionDef


def parameters_of(arguments: ast.arguments, skip: int = 0) -> list[str]:
    positional = ["_"] * len(arguments.posonlyargs) + [
        one.arg for one in arguments.args]
    return parameters(positional[skip:],
                      (one.arg for one in arguments.kwonlyargs))


def assigned(statement: ast.AST) -> list[str]:
    if isinstance(statement, ast.AnnAssign):
        return [ast.unparse(statement.target)]
    if isinstance(statement, ast.Assign):
        return [ast.unparse(target) for target in statement.targets]
    return []


def read_class(node: ast.ClassDef) -> Declaration:
    members: dict[str, list[str]] = {}
    fields: list[str] = []
    named_only: list[str] = []
    adding = fields
    for statement in node.body:
        members |= {name: [] for name in assigned(statement)}
        if isinstance(statement, FUNCTIONS):
            members[statement.name] = parameters_of(statement.args, skip=1)
            members |= {name[5:]: [] for inner in ast.walk(statement)
                        for name in assigned(inner) if name.startswith("self.")}
        elif isinstance(statement, ast.AnnAssign):
            if ast.unparse(statement.annotation).endswith("KW_ONLY"):
                adding = named_only
            else:
                adding += assigned(statement)
    for decorator in map(ast.unparse, node.decorator_list):
        if "dataclass" in decorator:
            members.setdefault("__init__", (
                parameters([], fields + named_only)
                if "kw_only=True" in decorator
                else parameters(fields, named_only)))
    return Declaration(
        members={name: listed for name, listed in members.items()
                 if name == "__init__" or not name.startswith("_")},
        bases=[ast.unparse(base) for base in node.bases])


def read_module(path: Path) -> dict[str, Declaration]:
    declarations = {}
    for statement in ast.parse(path.read_text("utf-8")).body:
        declarations |= {name: Declaration() for name in assigned(statement)}
        if isinstance(statement, FUNCTIONS):
            declarations[statement.name] = Declaration(
                parameters_of(statement.args))
        elif isinstance(statement, ast.ClassDef):
            declarations[statement.name] = read_class(statement)
    return declarations


def read(folder: Path) -> Library:
    package = folder / "postrider"
    modules = {path.stem: read_module(path)
               for path in sorted(package.glob("*.py"))}
    library = Library(package.name)
    for declarations in modules.values():  # for base classes
        library.declarations |= declarations
    available = {name: name for name in modules["__init__"]}
    listed: list[str] = []
    for statement in ast.parse(
            (package / "__init__.py").read_text("utf-8")).body:
        if isinstance(statement, ast.ImportFrom):
            module = modules.get(statement.module, {})
            for one in statement.names:
                if one.name in module:
                    library.declarations[one.name] = module[one.name]
                    available[one.asname or one.name] = one.name
        elif assigned(statement) == ["__all__"]:
            listed = ast.literal_eval(statement.value)
    library.exports = {name: available[name] for name in listed
                       if name in available}
    return library
