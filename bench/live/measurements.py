"""The tests, each of which returns its result as JSON."""
import math
import time
from dataclasses import asdict
from functools import partial
from typing import Any

from . import services, usage
from .generator import Producers
from .processes import Failure
from .search import Trial, bracket, highest_held
from .stage import DRAIN_SECONDS, LOG_DELAY, MAX_BACKLOG, Stage

# The p99 limit and the length of a probe, in seconds. The second search is for
# a system that meets the first limit at no rate tried.
SEARCHES = ((1, 8), (5, 20))
KILL_RATE = 100
KILL_AFTER = 10
RECOVERY_SECONDS = 240  # Twice the longest redelivery timeout, Convoy's.
STEADY_RATE, STEADY_CONNECTIONS = 500, 64
LIGHT_RATE, LIGHT_CONNECTIONS = 20, 4


def as_json(trial: Trial) -> dict[str, Any]:
    return {name: None if value == math.inf else value
            for name, value in asdict(trial).items()}


def measure_rate(stage: Stage, first: int | None, hold: int) -> dict[str, Any]:
    start = first or stage.estimate()
    best = None
    for limit, probe_seconds in SEARCHES:
        stage.say(f"searching for the highest rate with p99 under {limit} s")
        probe = partial(stage.trial, min(hold, probe_seconds), limit,
                        retries=False)
        if rate := first or bracket(probe, start):
            if best := highest_held(partial(stage.trial, hold, limit), rate):
                break
    return {"best": as_json(best) if best else None,
            "trials": list(map(as_json, stage.trials))}


def measure_steady(stage: Stage, rate: int, connections: int,
                   hold: int) -> dict[str, Any]:
    # Each new database connection prepares and plans its statements first.
    stage.trial(min(hold, 3), DRAIN_SECONDS, rate, False, connections)
    before = services.commits(stage.processes)
    trial = stage.trial(hold, DRAIN_SECONDS, rate, True, connections)
    if not trial.passed or trial.missing:
        raise Failure(f"events were refused, missing or not retried: {trial}")
    commits = services.commits(stage.processes) - before
    return {**as_json(trial), "commits_per_event": commits / (rate * hold)}


def measure_producer(stage: Stage, hold: int) -> dict[str, Any]:
    ledger = stage.schedule(20_000, hold)  # More than a producer can send.
    stage.publish(ledger, lambda now: now > ledger.start + hold, 1, Producers,
                  MAX_BACKLOG)
    seconds = time.time() - ledger.start
    stage.drain(ledger)
    if ledger.missing or ledger.refusals:
        raise Failure(f"{ledger.missing} events are missing; refusals by "
                      f"status: {dict(ledger.refusals)}")
    return {"rate": sum(ledger.acknowledged) / seconds, "seconds": hold}


def measure_idle(stage: Stage, hold: int) -> dict[str, Any]:
    stage.trial(min(hold, 3), DRAIN_SECONDS, STEADY_RATE)
    roots = stage.processes.components()
    before, start = usage.cpu_seconds(roots), time.time()
    time.sleep(hold)
    after, seconds = usage.cpu_seconds(roots), time.time() - start
    percent = {name: round((after[name] - before[name]) * 100 / seconds, 2)
               for name in after}
    delay = None
    ledger = stage.schedule(1, 1)
    if published := stage.system.publish_by_sql(ledger.first):
        ledger.start = published
        ledger.respond(ledger.first, 200)
        stage.drain(ledger)
        if ledger.missing:
            raise Failure("the event published by SQL did not arrive")
        delay = ledger.delay(0)
    return {"cpu_percent": percent, "seconds": hold, "sql_event": delay}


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


def in_groups(tests: list[str]) -> list[list[str]]:
    """Tests that write little share a stage, which is slow to set up."""
    alone = [[test] for test in tests if test in ("rate", "kill")]
    shared = [test for test in tests if [test] not in alone]
    return alone + [shared] if shared else alone


def measure(test: str, stage: Stage, rate: int | None,
            hold: int) -> dict[str, Any]:
    match test:
        case "rate":
            return measure_rate(stage, rate, hold)
        case "steady":
            return measure_steady(stage, rate or STEADY_RATE,
                                  STEADY_CONNECTIONS, hold)
        case "light":
            return measure_steady(stage, LIGHT_RATE, LIGHT_CONNECTIONS, hold)
        case "producer":
            return measure_producer(stage, hold)
        case "idle":
            return measure_idle(stage, hold)
    return measure_kill(stage)
