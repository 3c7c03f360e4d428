"""Finds the highest rate that a system holds, in few trials."""
import math
from collections.abc import Callable
from dataclasses import dataclass, field

STEP = 0.92
PROBE_FACTOR = 1.3
MAX_FAILURES = 7


@dataclass
class Trial:
    rate: int
    seconds: float
    limit: float
    p50: float
    p99: float
    cpu_us: dict[str, float] = field(default_factory=dict)
    pss_mib: dict[str, float] = field(default_factory=dict)
    other_cores: float = 0
    missing: int = 0
    refusals: dict[int, int] = field(default_factory=dict)
    handshakes_per_event: float = 0
    resumed_share: float = 0
    retried: int = 0
    not_retried: int = 0

    @property
    def passed(self) -> bool:
        return self.p99 < self.limit and not self.not_retried


Run = Callable[[int], Trial]


def bracket(probe: Run, rate: int) -> int | None:
    """The highest rate that passes a short probe, to within 14 %."""
    if probe(rate).passed:
        while probe(higher := math.ceil(rate * PROBE_FACTOR)).passed:
            rate = higher
    else:
        for _ in range(MAX_FAILURES - 1):
            rate = max(1, round(rate / PROBE_FACTOR))
            if probe(rate).passed:
                break
        else:
            return None
    between = round(rate * math.sqrt(PROBE_FACTOR))
    return between if probe(between).passed else rate


def highest_held(hold: Run, rate: int) -> Trial | None:
    """A hold that passed, one step below a hold that failed."""
    best = hold(rate)
    if best.passed:
        while (higher := hold(math.ceil(best.rate / STEP))).passed:
            best = higher
        return best
    for _ in range(MAX_FAILURES - 1):
        best = hold(max(1, math.floor(best.rate * STEP)))
        if best.passed:
            return best
    return None
