"""Runs part of a large matrix, or all of it with POSTRIDER_LONG=1."""
import os
import random
from collections.abc import Sequence
from typing import TypeVar

Case = TypeVar("Case")
SEED = int(os.environ.get("POSTRIDER_SEED") or random.randrange(2**32))


def sampled(cases: Sequence[Case], count: int) -> list[Case]:
    """The first case and `count` - 1 random others, in their order."""
    if "POSTRIDER_LONG" in os.environ or len(cases) <= count:
        return list(cases)
    print(f"{count} of {len(cases)} cases; POSTRIDER_SEED={SEED} repeats them")
    chosen = random.Random(SEED).sample(range(1, len(cases)), count - 1)
    return [cases[index] for index in [0, *sorted(chosen)]]
