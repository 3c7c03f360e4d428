"""Turns a seed into a script, which is plain JSON data.

Each tenant has its own endpoints and steps, and so does the cluster. A list of
steps runs in order, no step before its time `at`; the lists run concurrently.
A script stays valid when steps, endpoints or tenants are removed.
"""
import math
import random

from lifetime_generator import add_lifetimes
from missed_generator import (add_bulk_actions, add_proxy_failure,
                              add_waiting_retries)
from outage_generator import add_outages
from receiver_generator import add_receivers
from settings import (AT_START, BACKLOG_LIMITS, ENDPOINT_FIELDS, GRANTS,
                      GROUP_FIELDS, LARGE_BYTES, LARGE_STREAMS, PACING,
                      PROVIDERS, RELOADABLE, SHARED_SOURCES, SOURCES, WEBHOOKS,
                      draw)

SECONDS = 14
TENANTS = 10
FAULTS = ["503", "503", "500", "404", "400", "401", "410", "302", "429",
          "retry_after", "long_retry_after", "flaky", "poison", "poison",
          "rejects_poison", "slow", "slow", "slow", "hang", "reset",
          "truncated"]
TOGGLES = [("pause", "resume"), ("disable", "enable")]


def duration(rng, shortest, longest):
    """Log-uniform, so that both races and long waits are common."""
    return round(math.exp(
        rng.uniform(math.log(shortest), math.log(longest))), 3)


def plain_publish(rng, at, via, count):
    step = {"at": at, "do": "publish", "seed": rng.randrange(10**6),
            "via": via, "count": count}
    if via == "provider":
        step |= {"provider": rng.choice(PROVIDERS),
                 "redeliver": rng.choice([None, "afterwards", "at once"])}
    return step


def publish(rng, at, count=None):
    count = count or rng.choice([1, 1, 2, 3, 8])
    via = rng.choice(["api", "batch", "sql"] * 3 + ["write_back"] * 2
                     + ["provider"] + SOURCES)
    if via in ("api", *WEBHOOKS) and count > 3:
        via = "batch"
    step = plain_publish(rng, at, via, count)
    if rng.random() < 0.01:
        step["raise_sequence_by"] = rng.choice([1000, 10**9])
    if step["via"] in SOURCES:
        return step
    if rng.random() < 0.1:
        step["deliver_in"] = duration(rng, 0.1, 4)
    if rng.random() < 0.15:
        step["expire_in"] = step.get("deliver_in", 0) + duration(rng, 0.2, 5)
    if step["via"] == "sql" and rng.random() < 0.1:
        step |= {"open_for": duration(rng, 0.05, 3),
                 "rollback": rng.random() < 0.25}
    if step["via"] == "api" and rng.random() < 0.3:
        step["immediate"] = True
    if step["via"] != "sql" and rng.random() < 0.2:
        step["name_endpoints"] = True
    return step


def toggle(rng, at, endpoint):
    off, on = rng.choice(TOGGLES)
    return [{"at": at, "do": off, "endpoint": endpoint},
            {"at": at + duration(rng, 0.02, 4), "do": on, "endpoint": endpoint}]


def flap(rng, at, endpoint):
    """Toggles quickly under traffic, so that the nodes' caches lag behind."""
    off, on = rng.choice(TOGGLES)
    steps = []
    for _ in range(rng.randint(2, 5)):
        steps += [publish(rng, at, 8),
                  {"at": at, "do": off, "endpoint": endpoint}]
        at += duration(rng, 0.002, 0.2)
        steps += [{"at": at, "do": on, "endpoint": endpoint}, publish(rng, at)]
        at += duration(rng, 0.05, 0.5)
    return steps


def patch(rng, at, endpoint):
    names = rng.sample([*ENDPOINT_FIELDS, *["url", "ordering"] * 3],
                       rng.randint(1, 3))
    fields = {name: rng.choice(ENDPOINT_FIELDS[name]) for name in names}
    return [{"at": at, "do": "patch", "endpoint": endpoint, "fields": fields}]


def on_delivery(rng, at, endpoint):
    """`pick` is a delivery state, or `latest` for the receiver's last one."""
    pending = ["latest", "latest", "queued", "retrying", "held", "scheduled"]
    ended = ["failed", "cancelled"]
    action, picks = rng.choice([
        ("cancel", pending), ("cancel", pending), ("erase", pending + ended),
        ("retry", ended + ["retrying"]), ("reset", ended),
        ("replay_event", ended + ["latest"])])
    return [{"at": at, "do": action, "endpoint": endpoint,
             "pick": rng.sample(picks, len(picks))[:3],
             "index": rng.randrange(20)}]


def on_endpoint(rng, at, endpoint):
    step = rng.choice([
        {"do": "enable"}, {"do": "rotate_secret"},
        {"do": "replay", "status": rng.choice(["failed", "cancelled"])},
        {"do": "retry_all"},
        {"do": "delete" if at > SECONDS * 0.7 else "recover"},
        {"do": "drain" if at > SECONDS * 0.5 else "recover"}])
    return [{"at": at, **step, "endpoint": endpoint}]


def fault(rng, at, endpoint):
    step = {"at": at, "do": "respond", "endpoint": endpoint}
    return [step | {"mode": rng.choice(FAULTS)},
            step | {"at": at + rng.uniform(0.2, 6), "mode": "healthy"}]


def incident(rng, endpoint, backlog):
    """A fault, a backlog and operator actions, close together."""
    at = rng.uniform(0, SECONDS - 2)
    steps = fault(rng, at, endpoint) if rng.random() < 0.6 else []
    steps.append(publish(rng, at, backlog))
    for _ in range(rng.randint(1, 4)):
        at += duration(rng, 0.005, 2)
        action = rng.choice([toggle, toggle, flap, patch, patch, on_delivery,
                             on_delivery, on_delivery, on_endpoint])
        for step in action(rng, at, endpoint):
            steps.append(step)
            if action is not flap and rng.random() < 0.6:
                steps.append(publish(rng, step["at"]))
    return steps


def large_incident(rng, endpoint):
    """A large event among small ones, before most settings have changed."""
    at = duration(rng, 0.05, SECONDS / 2)
    steps = rng.choice([[], fault(rng, at, endpoint), [
        {"at": at, "do": "pause", "endpoint": endpoint},
        {"at": at + duration(rng, 0.1, 2), "do": "resume",
         "endpoint": endpoint}]])
    # SQL takes at most 1 MiB.
    via = rng.choice(["api", "batch", "batch", "provider"] * 2 + SOURCES)
    steps += [plain_publish(rng, at, via, 5)
              | {"large": rng.randint(*LARGE_BYTES)}, publish(rng, at, 3)]
    for action in rng.choice([[], ["retry"], ["cancel"], ["cancel", "retry"],
                              ["erase"], ["replay_event"],
                              ["pause", "resume"]]):
        at += duration(rng, 0.002, 1)
        steps.append({"at": at, "do": action, "endpoint": endpoint})
        if action not in ("pause", "resume"):
            steps[-1] |= {"pick": ["large"], "index": 0}
    return steps


def in_order(rng, steps):
    """Sorts the steps and chooses the node that each one goes to."""
    return [step | {"at": round(min(step["at"], SECONDS), 3),
                    "node": rng.randrange(6)}
            for step in sorted(steps, key=lambda step: step["at"])]


def tenant(rng, name, flooded, large_stream):
    members = "ab" if "order_group" in large_stream else "a"
    count = 1 if flooded else rng.randint(len(members), 3)
    endpoints = {name + letter: draw(rng, ENDPOINT_FIELDS)
                 for letter in "abc"[:count]}
    shared = {field: rng.choice(ENDPOINT_FIELDS[field])
              for field in GROUP_FIELDS}
    steps = [publish(rng, rng.uniform(0, SECONDS)) for _ in range(10)]
    steps += [{"at": rng.uniform(2, SECONDS), "do": "reset_row",
               "index": rng.randrange(20)} for _ in range(3)]
    if large_stream:
        shared["ordering"] = large_stream.get(
            "ordering", rng.choice(["fifo", "strict"]))
        for letter in members:
            endpoints[name + letter] |= shared | large_stream
        if endpoints[name + "a"]["url"] == "sqs":  # which would refuse it
            endpoints[name + "a"]["url"] = "https"
        steps += large_incident(rng, name + "a")
    for endpoint, fields in endpoints.items():
        if fields["order_group"]:
            fields |= shared
        for _ in range(rng.randint(2, 3)):
            steps += incident(rng, endpoint, rng.choice([None, None, 25]))
        if flooded:  # more than the engine changes in one statement
            steps += incident(rng, endpoint, rng.choice([300, 1200, 2200]))
    return {"endpoints": endpoints, "steps": in_order(rng, steps),
            "grant": rng.choice(GRANTS),
            "old_events": rng.choice([None] * 6 + [
                {"days": 2, "count": 4}, {"days": 3, "count": 4}])}


def limited_tenant(rng, name):
    """Its bursts exceed its rate limit, so the sources park its rows."""
    part = tenant(rng, name, False, {})
    for index, step in enumerate(part["steps"]):
        if step["do"] == "publish":
            part["steps"][index] = plain_publish(
                rng, step["at"], rng.choice(SHARED_SOURCES),
                step["count"]) | {"node": step["node"]}
    return part | {"ingest_rate": 10}


def cluster_step(rng):
    step = rng.choice([
        {"do": "join", "role": "all"}, {"do": "leave"}, {"do": "kill"},
        {"do": "join", "role": rng.choice(["all", "api"])},
        {"do": "reload", "config": draw(rng, RELOADABLE)}])
    return {"at": rng.uniform(1, SECONDS), **step}


def generate(seed):
    rng = random.Random(seed)
    large_streams = dict(enumerate(LARGE_STREAMS, 1))
    script = {
        "config": draw(rng, RELOADABLE | AT_START),
        "nodes": ["all", *rng.choices(["all", "api"],
                                      k=rng.choice([0, 1, 1, 2]))],
        "steps": in_order(rng, [cluster_step(rng)
                                for _ in range(rng.randint(0, 5))]),
        "tenants": {f"t{number}": tenant(rng, f"t{number}", number == 0,
                                         large_streams.get(number, {}))
                    for number in range(TENANTS)} | {
            f"t{TENANTS}": limited_tenant(rng, f"t{TENANTS}")},
        "old_snapshot": seed % 3 == 1,
        "rebalance_at": rng.randint(0, 4) if seed % 3 == 0 else None}
    # With its own random stream, which leaves the rest of the script as it is.
    script["config"] |= draw(random.Random(f"paused {seed}"), BACKLOG_LIMITS)
    script["config"] |= draw(random.Random(f"pacing {seed}"), PACING)
    for add in (add_lifetimes, add_outages, add_receivers, add_bulk_actions,
                add_proxy_failure, add_waiting_retries):
        script = add(script, seed, SECONDS)
    return script
