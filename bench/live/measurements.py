"""The two measurements: the highest rate, and recovery from kill -9."""
import math
import time
from dataclasses import asdict
from functools import partial
from typing import Any

from .search import Trial, bracket, highest_held
from .stage import LOG_DELAY, Stage

# The p99 limit and the length of a probe, in seconds. The second search is for
# a system that meets the first limit at no rate tried.
SEARCHES = ((1, 8), (5, 20))
KILL_RATE = 100
KILL_AFTER = 10
RECOVERY_SECONDS = 240  # Twice the longest redelivery timeout, Convoy's.


def as_json(trial: Trial) -> dict[str, Any]:
    return {name: None if value == math.inf else value
            for name, value in asdict(trial).items()}


def measure_rate(stage: Stage, first: int | None, hold: int) -> dict[str, Any]:
    start = first or stage.estimate()
    best = None
    for limit, probe_seconds in SEARCHES:
        stage.say(f"searching for the highest rate with p99 under {limit} s")
        probe = partial(stage.trial, min(hold, probe_seconds), limit)
        if rate := first or bracket(probe, start):
            if best := highest_held(partial(stage.trial, hold, limit), rate):
                break
    return {"best": as_json(best) if best else None,
            "trials": list(map(as_json, stage.trials))}


def measure_kill(stage: Stage) -> dict[str, Any]:
    # The schedule outlasts the kill, so that requests are in flight.
    ledger = stage.schedule(KILL_RATE, KILL_AFTER + 60)
    killed_at = ledger.start + KILL_AFTER

    def kill_when_due(now: float) -> bool:
        nonlocal killed_at
        if now < killed_at:
            return False
        killed_at = now
        stage.system.kill()
        return True

    stage.publish(ledger, kill_when_due)
    stage.system.start()
    stage.say("killed and restarted; waiting for its queues to empty")
    # Duplicates can follow the last missing event, so the queues decide when to
    # stop. Two readings must agree, because a reading is not atomic.
    readings: list[int] = []
    while readings[-2:] != [0, 0]:
        time.sleep(5)
        stage.processes.check()
        readings.append(stage.system.unfinished())
        if time.time() > killed_at + RECOVERY_SECONDS:
            break
    time.sleep(LOG_DELAY)
    stage.receiver.read(ledger)
    stage.receiver.verify_samples()
    delayed = [at - killed_at for at in ledger.arrivals() if at > killed_at]
    return {**ledger.losses(readings[-1]), "rate": KILL_RATE,
            "unfinished": readings[-1], "arrived_after_kill": len(delayed),
            "recovery_seconds": round(max(delayed, default=0), 1),
            "waited_seconds": round(time.time() - killed_at)}
