"""Adds payload lifetimes and other retention settings to a script.

They have their own random stream, so the rest of a seed's script is the same
with and without them.
"""
import random

from settings import ON_EVERY_NODE, PAYLOAD_LIFETIMES, SOURCES, draw


def insert(steps, step):
    steps.append(step)
    steps.sort(key=lambda one: one["at"])


def add_lifetimes(script, seed, seconds):
    rng = random.Random(f"lifetimes {seed}")

    def moment():
        return {"at": round(rng.uniform(1, seconds), 3),
                "node": rng.randrange(6)}

    script["config"] |= draw(rng, ON_EVERY_NODE)
    for _ in range(rng.randint(0, 2)):
        insert(script["steps"], moment() | {
            "do": "reload_all", "config": draw(rng, ON_EVERY_NODE)})
    for tenant in script["tenants"].values():
        for step in tenant["steps"]:
            if (step["do"] == "publish" and step["via"] not in SOURCES
                    and rng.random() < 0.25):
                step["payload_lifetime"] = rng.choice(PAYLOAD_LIFETIMES)
        for when in moment() | {"at": 0}, moment():
            if rng.random() < 0.4:
                insert(tenant["steps"], when | {
                    "do": "set_lifetime",
                    "lifetime": rng.choice([None, *PAYLOAD_LIFETIMES])})
    return script
