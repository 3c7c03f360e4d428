"""What happened to each event of one trial."""
import math
import random
from bisect import bisect_right
from collections import Counter


class Ledger:
    """Event `first + i` is due at `start + i / rate`."""

    def __init__(self, first: int, count: int, start: float, rate: float,
                 limit: float = 1) -> None:
        self.first, self.count = first, count
        self.start, self.rate, self.limit = start, rate, limit
        self.acknowledged = bytearray(count)
        self.arrived_at = [math.inf] * count
        self.refusals: Counter[int] = Counter()
        self.duplicated: set[int] = set()
        self.failed: set[int] = set()  # Got a 503, and no success yet.
        self.retried = 0
        self.missing = 0  # Acknowledged, but has not arrived.
        self.expired = self.late = 0

    def due(self, now: float) -> int:
        elapsed = now - self.start
        return max(0, min(self.count, math.floor(elapsed * self.rate) + 1))

    def offset(self, index: int) -> float:
        return index / self.rate

    def respond(self, number: int, status: int) -> None:
        """Status 0 stands for a broken connection or no response."""
        index = number - self.first
        if 200 <= status < 300:
            self.acknowledged[index] = True
            self.missing += self.arrived_at[index] == math.inf
        else:
            self.refusals[status] += 1

    def arrive(self, number: int, at: float, failed: bool = False) -> None:
        index = number - self.first
        if index < 0:  # From an earlier trial.
            return
        if self.arrived_at[index] == math.inf:
            self.arrived_at[index] = at
            self.missing -= self.acknowledged[index]
            if failed:
                self.failed.add(index)
        elif index in self.failed and not failed:
            self.failed.remove(index)
            self.retried += 1
        else:
            self.duplicated.add(index)

    def delay(self, index: int) -> float:
        return self.arrived_at[index] - self.start - self.offset(index)

    def cannot_pass(self, known_until: float) -> bool:
        """Every arrival before `known_until` must have been recorded."""
        expired = self.due(known_until - self.limit)
        self.late += sum(self.delay(index) >= self.limit
                         for index in range(self.expired, expired))
        self.expired = expired
        return max(self.late, self.refusals.total()) > self.count // 100

    def percentiles(self, *percents: int) -> list[float]:
        """Unsent, refused and missing events have an infinite latency."""
        ordered = sorted(self.delay(index) if acknowledged else math.inf for
                         index, acknowledged in enumerate(self.acknowledged))
        return [ordered[math.ceil(self.count * percent / 100) - 1]
                for percent in percents]

    def arrivals(self) -> list[float]:
        """When the acknowledged events first arrived, in order."""
        return sorted(at for at, acknowledged
                      in zip(self.arrived_at, self.acknowledged)
                      if acknowledged and at < math.inf)

    def losses(self, unfinished: int) -> dict[str, int]:
        """An event is lost only if the system cannot still be holding it."""
        lost = max(0, self.missing - unfinished)
        return {"acknowledged": sum(self.acknowledged), "lost": lost,
                "not_arrived": self.missing - lost,
                "duplicated": sum(self.acknowledged[index]
                                  for index in self.duplicated)}


class PoissonLedger(Ledger):
    """Its events are due at independent random times, the same in each run."""

    def __init__(self, first: int, count: int, start: float, rate: float,
                 limit: float = 1) -> None:
        super().__init__(first, count, start, rate, limit)
        rng = random.Random(1)
        self.offsets = sorted(rng.uniform(0, count / rate)
                              for _ in range(count))

    def due(self, now: float) -> int:
        return bisect_right(self.offsets, now - self.start)

    def offset(self, index: int) -> float:
        return self.offsets[index]
