"""Adds what customers' receivers need and do, and the nodes' way to them.

It has its own random stream, so the rest of a seed's script is the same with
and without it.
"""
import random

from lifetime_generator import insert
from settings import PROXY, RECEIVER_FIELDS, SEARCH_DOMAINS, draw

FAULTS = ["405", "403", "302", "404", "rejects_large", "rejects_large"]


def url_holders(tenant):
    return [*tenant["endpoints"].values(),
            *(step["fields"] for step in tenant["steps"]
              if "url" in step.get("fields", {}))]


def add_settings(rng, tenant):
    for fields in tenant["endpoints"].values():
        fields |= draw(rng, RECEIVER_FIELDS)
        if not fields["profile"] and rng.random() < 0.4:
            fields["profile"] = "resilient"
            del fields["retry_statuses"], fields["retry_any_error"]
    for step in tenant["steps"]:
        if step["do"] == "patch" and rng.random() < 0.4:
            name, values = rng.choice([*RECEIVER_FIELDS.items(),
                                       ("profile", ["resilient"])])
            step["fields"][name] = rng.choice(values)
    # For the whole tenant, so that its endpoints share the origin.
    for old, new in ("https", "private"), ("http", "blockable"):
        if rng.random() < 0.4:
            for fields in url_holders(tenant):
                if fields["url"] == old:
                    fields["url"] = new


def add_fault(rng, tenant, endpoint, seconds):
    at = round(rng.uniform(0, seconds - 2), 3)
    ends = round(min(at + rng.uniform(0.2, 6), seconds), 3)
    mode = rng.choice(FAULTS)
    step = {"at": at, "node": rng.randrange(6)}
    respond = step | {"do": "respond", "endpoint": endpoint}
    insert(tenant["steps"], respond | {"mode": mode})
    insert(tenant["steps"], respond | {"at": ends, "mode": "healthy"})
    if "ingest_rate" not in tenant:
        run = rng.choice([3, 12]) if mode == "rejects_large" else 0
        insert(tenant["steps"], step | {
            "do": "publish", "seed": rng.randrange(10**6), "via": "batch",
            "count": run + 3, "long_notes": run})


def add_receivers(script, seed, seconds):
    rng = random.Random(f"receivers {seed}")
    script["config"] |= draw(rng, SEARCH_DOMAINS)
    if seed % 5 in (2, 3):
        script["config"] |= draw(rng, PROXY) | {
            "http.proxy_resolves": seed % 5 == 3}
    for tenant in script["tenants"].values():
        add_settings(rng, tenant)
        for endpoint in tenant["endpoints"]:
            if rng.random() < 0.5:
                add_fault(rng, tenant, endpoint, seconds)
    at = round(rng.uniform(1, seconds - 4), 3)
    for action in "block", "unblock":
        insert(script["steps"], {"at": at, "do": action, "node": 0})
        at = round(at + rng.uniform(1, 4), 3)
    return script
