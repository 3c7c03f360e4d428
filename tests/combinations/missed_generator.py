"""Adds actions on many endpoints, a failure of the proxy, and waiting retries.

They have their own random streams, so the rest of a seed's script is the same
with and without them.
"""
import random

from lifetime_generator import insert
from settings import BYSTANDER, DISTANT_RETRY

ACTIONS = ["recover_all", "dismiss", "acknowledge", "acknowledge",
           "unacknowledge"]
# If the proxy's failures counted, the second one would run out of attempts, and
# the third would be suspended within 4 s.
BYSTANDERS = {
    "a": {"retry": "500ms attempts=100"},
    "b": {"retry": "100ms attempts=3"},
    "c": {"retry": "500ms attempts=100", "health_policy": "fixed"}}


def add_bulk_actions(script, seed, seconds):
    rng = random.Random(f"bulk {seed}")
    for tenant in script["tenants"].values():
        for action in rng.sample(ACTIONS, rng.randint(0, 3)):
            step = {"at": round(rng.uniform(3, seconds), 3), "do": action,
                    "endpoint": rng.choice(list(tenant["endpoints"])),
                    "whole_tenant": rng.random() < 0.5,
                    "node": rng.randrange(6)}
            if action == "dismiss":
                step["older_than"] = rng.choice([0, 0, 2])
            insert(tenant["steps"], step)
    return script


def bystander(rng, name, seconds):
    """Its receivers never fail, and no operator touches it."""
    shared = {"url": "http", "description": BYSTANDER}
    return {"endpoints": {name + letter: fields | shared
                          for letter, fields in BYSTANDERS.items()},
            "steps": [{"at": at, "do": "publish", "seed": rng.randrange(10**6),
                       "via": "batch", "count": 3, "node": rng.randrange(6)}
                      for at in range(seconds + 1)],
            "grant": "file"}


def add_proxy_failure(script, seed, seconds):
    if not script["config"].get("http.proxy"):
        return script
    rng = random.Random(f"proxy {seed}")
    script["config"]["notifications.failing_after"] = "1s"
    if len(script["nodes"]) == 1:
        script["nodes"].append("all")
    name = f"t{len(script['tenants'])}"
    script["tenants"][name] = bystander(rng, name, seconds)
    at = round(rng.uniform(1, seconds - 9), 3)
    for action in "break_proxy", "repair_proxy":
        insert(script["steps"], {"at": at, "do": action, "node": 0})
        at = round(at + rng.uniform(6, 8), 3)
    return script


def add_waiting_retries(script, seed, seconds):
    """A tenant whose receivers refuse some events, which are then counted."""
    rng = random.Random(f"retries {seed}")
    name = f"t{len(script['tenants'])}"
    endpoints = {name + letter: {"url": "http", "retry": DISTANT_RETRY,
                                 "ordering": ordering, "ordering_key": "event"}
                 for letter, ordering in zip("abc", ["none", "fifo", "strict"])}
    steps = [
        *({"at": 0, "do": "respond", "endpoint": endpoint, "mode": "poison"}
          for endpoint in endpoints),
        {"at": 0, "do": "publish", "seed": rng.randrange(10**6), "via": "batch",
         "count": 24, "payload_lifetime": "1h", "node": rng.randrange(6)},
        {"at": seconds, "do": "count_retries"}]
    script["tenants"][name] = {"endpoints": endpoints, "steps": steps,
                               "grant": "file"}
    return script
