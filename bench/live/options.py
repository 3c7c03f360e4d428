"""Validates the options that bench/compare passes on, and the programs."""
import argparse
import shutil
from collections.abc import Callable, Collection
from pathlib import Path

from .processes import Failure, find_file
from .profiles import PROFILES
from .receiver import find_nginx
from .systems.base import System
from .systems.convoy import Convoy
from .systems.outpost import Outpost
from .systems.postrider import Baseline, Postrider
from .systems.svix import Svix
from .table import TABLES

SYSTEMS: dict[str, type[System]] = {
    "postrider": Postrider, "svix": Svix, "outpost": Outpost, "convoy": Convoy,
    "baseline": Baseline}


def any_of(known: Collection[str]) -> Callable[[str], list[str]]:
    def parse(text: str) -> list[str]:
        if not set(text.split(",")) <= set(known):
            raise argparse.ArgumentTypeError(
                f"takes any of {', '.join(known)}, comma-separated")
        return text.split(",")
    return parse


def between(low: int, high: int) -> Callable[[str], int]:
    def parse(text: str) -> int:
        if not text.isdecimal() or not low <= int(text) <= high:
            raise argparse.ArgumentTypeError(
                f"takes an integer from {low} to {high}")
        return int(text)
    return parse


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser("bench/compare", usage=argparse.SUPPRESS)
    for name in [*SYSTEMS, "out"]:
        parser.add_argument(f"--{name}", type=lambda to: Path(to).absolute())
    parser.add_argument("--systems", type=any_of(SYSTEMS))
    parser.add_argument("--tests", type=any_of(TABLES),
                        default=["rate", "kill"])
    parser.add_argument("--receivers", type=any_of(PROFILES), default=["warm"])
    parser.add_argument("--rounds", type=between(1, 100), default=1)
    parser.add_argument("--rate", type=between(1, 100_000))
    parser.add_argument("--hold", type=between(1, 3600), default=60)
    parser.add_argument("--payload", type=between(64, 32768))
    parser.add_argument("--wait", type=between(0, 86400))
    options = parser.parse_args()
    options.systems = options.systems or [
        name for name in SYSTEMS if getattr(options, name)]
    check_programs({name: getattr(options, name) for name in options.systems})
    return options


def check_programs(binaries: dict[str, Path]) -> None:
    for name, binary in binaries.items():
        if not binary:
            raise Failure(f"--systems {name} needs --{name} BIN")
        if not shutil.which(binary):
            hint = ("build it or set POSTRIDER_BINARY" if name == "postrider"
                    else f"check --{name}")
            raise Failure(f"{binary} is not an executable file; {hint}")
        SYSTEMS[name].check(binary)
    find_nginx()
    find_file("openssl", "openssl")
    find_file("pg_config", "postgresql")
