"""What a library declares, in the same form for every language."""
from collections.abc import Iterable
from dataclasses import dataclass, field

from name_files import Names


def parameters(positional: Iterable[str],
               named_only: Iterable[str] = ()) -> list[str]:
    """For languages with named arguments. `2=event` pins a position."""
    return [*(text for place, name in enumerate(positional, 1)
              for text in (name, f"{place}={name}")), *named_only]


@dataclass
class Declaration:
    """A type, function or constant. `members` maps names to parameters."""
    parameters: list[str] = field(default_factory=list)
    members: dict[str, list[str]] = field(default_factory=dict)
    bases: list[str] = field(default_factory=list)


@dataclass
class Library:
    package: str  # as programs import it
    declarations: dict[str, Declaration] = field(default_factory=dict)
    # The name of the declaration behind each public name.
    exports: dict[str, str] = field(default_factory=dict)

    def declare(self, name: str) -> Declaration:
        return self.declarations.setdefault(name, Declaration())

    def ancestors(self, name: str) -> list[str]:
        """The nearest first, including those of other libraries."""
        bases = self.declarations.get(name, Declaration()).bases
        return bases + [one for base in bases for one in self.ancestors(base)]

    def names(self) -> Names:
        """A type has its inherited members, so they can move to a base."""
        for public, name in self.exports.items():
            if name not in self.declarations:
                continue
            yield f"package {self.package}", public
            for parameter in self.declarations[name].parameters:
                yield f"{public}()", parameter
            members: dict[str, list[str]] = {}
            for owner in name, *self.ancestors(name):
                if owner in self.declarations:
                    members = self.declarations[owner].members | members
                if owner != name and (owner in self.exports.values()
                                      or owner not in self.declarations):
                    yield f"{public} extends", owner
            for member, names in members.items():
                yield public, member
                yield from ((f"{public}.{member}()", one) for one in names)
