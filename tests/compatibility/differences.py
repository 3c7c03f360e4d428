"""Compares a current result with a released one."""
from collections.abc import Iterator
from typing import Any

Difference = tuple[str, Any, Any]  # the path, then and now


def missing_lines(released: list[str], current: list[str]) -> list[str]:
    """Lines may be added, and a table may gain columns on the right."""
    missing = []
    start = 0
    for line in released:
        for index in range(start, len(current)):
            if current[index] == line or current[index].startswith(
                    (f"{line}  ", f"{line}\t")):
                start = index + 1
                break
        else:
            missing.append(line)
    return missing


def differences(released: Any, current: Any,
                path: str = "") -> Iterator[Difference]:
    """Added fields, and so added headers, are no difference."""
    if isinstance(released, dict) and isinstance(current, dict):
        for name, value in released.items():
            yield from differences(value, current.get(name, "<absent>"),
                                   f"{path}/{name}")
        for name in current.keys() - released.keys():
            if current[name] == "<absent>":
                yield f"{path}/{name}", "<present>", "<absent>"
    elif path in ("/stdout", "/stderr") and isinstance(current, list):
        if missing := missing_lines(released, current):
            yield path, missing, current
    elif (isinstance(released, list) and isinstance(current, list)
          and len(released) == len(current)):
        for index, pair in enumerate(zip(released, current)):
            yield from differences(*pair, f"{path}/{index}")
    elif (released != current
          or isinstance(released, bool) != isinstance(current, bool)):
        yield path, released, current
