"""One system on fresh services, and the trials that run against it."""
import math
import os
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

from . import usage
from .generator import TICK, Generator, Producers
from .ledger import Ledger, PoissonLedger
from .processes import Failure
from .receiver import Receiver
from .search import Trial
from .services import sql, start_postgres
from .systems.base import System
from .workload import TENANTS, payload_of

LOG_DELAY = 0.5  # nginx logs a request after responding, through a buffer.
DRAIN_SECONDS = 120
# Keeps a closed loop short where publishing is much faster than delivery.
MAX_BACKLOG = 2000


class Stage:
    def __init__(self, system: System, payload: int) -> None:
        self.system, self.processes = system, system.processes
        self.next_number = 0
        self.trials: list[Trial] = []
        self.say("starting")
        self.receiver = Receiver(self.processes, system.profile,
                                 system.signature_header, system.sign)
        start_postgres(self.processes)
        system.install()
        system.start()
        system.prepare()
        with ThreadPoolExecutor(8) as pool:
            self.requests = list(pool.map(system.add_tenant, range(TENANTS), (
                payload_of(tenant, payload) for tenant in range(TENANTS))))
        self.warm_up()
        # Otherwise plans for empty tables last until autovacuum's first visit.
        sql(self.processes, "analyze")

    def say(self, text: str) -> None:
        print(f"{type(self.system).__name__}: {text}", file=sys.stderr)

    def schedule(self, rate: float, seconds: float, limit: float = 1,
                 kind: type[Ledger] = Ledger) -> Ledger:
        ledger = kind(self.next_number, math.ceil(rate * seconds), 0, rate,
                      limit)
        ledger.start = time.time() + 0.05
        self.next_number += ledger.count
        return ledger

    def publish(self, ledger: Ledger, should_stop: Callable[[float], bool],
                connections: int = 512, kind: type[Generator] = Generator,
                backlog: float = math.inf) -> None:
        with closing(kind(self.system.port, self.requests,
                          self.system.profile.tenant_of, ledger,
                          connections)) as generator:
            next_check = 0.0
            while generator.sent < ledger.count:
                generator.wait()
                generator.receive()
                now = time.time()
                if ledger.missing < backlog:
                    generator.send(now)
                if now >= next_check:
                    next_check = now + 0.1
                    self.processes.check()
                    self.receiver.read(ledger)
                    if should_stop(now):
                        break
            deadline = time.time() + 30
            while generator.in_flight and time.time() < deadline:
                time.sleep(TICK)
                generator.receive()

    def drain(self, ledger: Ledger, retries: bool = False) -> None:
        deadline = time.time() + DRAIN_SECONDS
        while ((ledger.missing or retries and ledger.failed)
               and time.time() < deadline):
            time.sleep(0.1)
            self.processes.check()
            self.receiver.read(ledger)
        self.receiver.verify_samples()

    def wait_for_deferred_work(self) -> None:
        roots = self.processes.components()
        usage.wait_until_idle(
            lambda: sum(usage.cpu_seconds(roots).values()), 10)

    def warm_up(self) -> None:
        ledger = self.schedule(TENANTS, 1)
        self.publish(ledger, lambda now: now > ledger.start + DRAIN_SECONDS, 16)
        self.drain(ledger)
        if (arrived := len(ledger.arrivals())) < TENANTS:
            raise Failure(f"{arrived} of {TENANTS} warm-up events arrived; "
                          f"refusals by status: {dict(ledger.refusals)}")

    def estimate(self) -> int:
        """The delivery rate of a short closed-loop burst."""
        ledger = self.schedule(100_000, 4)
        self.publish(ledger, lambda now: now > ledger.start + 4, 128,
                     backlog=MAX_BACKLOG)
        self.drain(ledger)
        self.wait_for_deferred_work()
        if not (arrivals := ledger.arrivals()):
            raise Failure("no event of the closed-loop burst arrived")
        most = len(arrivals) * 95 // 100
        rate = math.ceil((most + 1) / (arrivals[most] - ledger.start))
        self.say(f"about {rate}/s in a closed loop")
        return rate

    def trial(self, seconds: float, limit: float, rate: int,
              retries: bool = True, producers: int = 0) -> Trial:
        """With `retries`, it lasts until every failed event has succeeded.

        With `producers`, that many connections publish at random times.
        """
        roots = self.processes.components() | {os.getpid(): "generator"}
        before, machine = usage.cpu_seconds(roots), usage.machine_seconds()
        connections_before = self.receiver.connections.copy()
        if producers:
            ledger = self.schedule(rate, seconds, limit, PoissonLedger)
            self.publish(ledger, lambda _: False, producers, Producers)
        else:
            ledger = self.schedule(rate, seconds, limit)
            self.publish(ledger,
                         lambda now: ledger.cannot_pass(now - LOG_DELAY))
        sending = time.time() - ledger.start
        self.drain(ledger)
        memory = usage.pss_mib(roots)
        p50, p99 = ledger.percentiles(50, 99)
        retries = retries and p99 < limit
        self.drain(ledger, retries)
        self.wait_for_deferred_work()
        cpu = {name: after - before[name]
               for name, after in usage.cpu_seconds(roots).items()}
        other = usage.machine_seconds() - machine - sum(cpu.values())
        other_cores = round(max(0, other) / (time.time() - ledger.start), 2)
        events = max(1, len(ledger.arrivals()))
        connections = self.receiver.connections - connections_before
        trial = Trial(
            rate, seconds, limit, p50, p99,
            {name: round(used * 1e6 / events) for name, used in cpu.items()},
            memory, other_cores, ledger.missing, dict(ledger.refusals),
            connections["accepted"] / events,
            connections["resumed"] / max(1, connections["used"]),
            ledger.retried, len(ledger.failed) if retries else 0)
        self.trials.append(trial)
        verdict = (f"passed, p50 {p50:.3f} s, p99 {p99:.3f} s" if trial.passed
                   else f"failed after {sending:.0f} s")
        self.say(f"{rate}/s for {seconds} s {verdict}; "
                 f"{ledger.refusals.total()} refused, {ledger.missing} missing,"
                 f" {trial.not_retried} not retried; "
                 f"{sum(trial.cpu_us.values())} µs and "
                 f"{trial.handshakes_per_event:.3f} handshakes per event; "
                 f"other processes used {other_cores} cores")
        return trial
