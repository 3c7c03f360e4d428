"""Adds freezes, lost connections, database restarts and drains to a script.

They have their own random stream, so the rest of a seed's script is the same
with and without them.
"""
import random

from lifetime_generator import insert
from observations import LEASE


def outage(rng):
    short = round(rng.uniform(0.2, 1.5), 3)
    long = round(rng.uniform(2.5, LEASE + 2), 3)
    return rng.choice([
        {"do": "freeze", "for": rng.choice([short, long])},
        {"do": "freeze", "for": long, "drop_lease_connection": True},
        {"do": "drop_lease_connection"},
        {"do": "restart_database"},
        {"do": "drain_node", "for": short}])


def add_outages(script, seed, seconds):
    rng = random.Random(f"outages {seed}")
    script["config"] |= {
        "limits.scope": rng.choice(["node", "cluster"]),
        "delivery.fast_takeover": rng.choice(["on"] * 5 + ["off"])}
    for _ in range(rng.randint(0, 3)):
        insert(script["steps"], outage(rng) | {
            "at": round(rng.uniform(1, seconds), 3), "node": rng.randrange(6)})
    return script
