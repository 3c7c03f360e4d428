"""Reduces a failing script within a budget of runs.

Tenants are independent, so one run tries many smaller variants of the failing
tenant side by side. That also gives a race several chances to recur.
"""
import json
import random

from settings import ENDPOINT_FIELDS, RECEIVER_FIELDS

# Per run.
MAX_VARIANTS = 40
MAX_STEPS = 600
MAX_EVENTS = 6000


def events_in(tenant):
    return sum(step.get("count", 0) for step in tenant["steps"])


def size(tenant):
    return len(json.dumps(tenant)) + events_in(tenant)


def renamed(tenant, name):
    """An endpoint's name is its tenant's and one letter."""
    return tenant | {
        "endpoints": {name + endpoint[-1]: fields
                      for endpoint, fields in tenant["endpoints"].items()},
        "steps": [step | {"endpoint": name + step["endpoint"][-1]}
                  if "endpoint" in step else step for step in tenant["steps"]]}


def with_endpoints(tenant, kept):
    return tenant | {
        "endpoints": {name: tenant["endpoints"][name] for name in kept},
        "steps": [step for step in tenant["steps"]
                  if step.get("endpoint") in (None, *kept)]}


def smaller(rng, tenant):
    """Drops a random share of the steps, the endpoints' fields, or both."""
    share = rng.choice([0.15, 0.3, 0.5, 0.7])
    steps, endpoints = tenant["steps"], tenant["endpoints"]
    cut = max(1, int(len(steps) * share))
    match choice := rng.randrange(6):
        case 0:
            steps = steps[:-cut]
        case 1:
            steps = steps[cut:]
        case 2:
            steps = [step for step in steps if rng.random() > share]
        case 3:
            steps = [step | {"count": (step["count"] + 1) // 2}
                     if "count" in step else step for step in steps
                     if "count" not in step or rng.random() > share]
    if choice > 3 or rng.random() < 0.3:
        kept = [field for field in ENDPOINT_FIELDS | RECEIVER_FIELDS
                if rng.random() > share]
        endpoints = {
            name: {field: fields[field] for field in kept if field in fields}
            for name, fields in endpoints.items()}
    variant = tenant | {"endpoints": endpoints, "steps": steps}
    if not tenant.get("old_events") or rng.random() >= 0.5:
        variant.pop("old_events", None)
    return variant


def variants_of(rng, tenant):
    names = list(tenant["endpoints"])
    subsets = [[name] for name in names] if len(names) > 1 else []
    if len(names) > 2:
        subsets += [[name for name in names if name != gone] for gone in names]
    variants = [tenant, *(with_endpoints(tenant, kept) for kept in subsets)]
    while (len(variants) < MAX_VARIANTS
           and sum(len(one["steps"]) for one in variants) < MAX_STEPS
           and sum(map(events_in, variants)) < MAX_EVENTS):
        variants.append(smaller(rng, tenant))
    return variants


def shrink(script, name, failing_tenants, runs):
    """Returns the smallest script found for the failure of tenant `name`.

    `failing_tenants` runs a script and names the tenants that fail likewise.
    """
    rng = random.Random(0)
    tenant = script["tenants"][name]
    simpler_clusters = [change for change in (
        {"steps": []}, {"nodes": ["all"]}) if script | change != script]
    for _ in range(runs):
        cluster = script | (simpler_clusters.pop(0) if simpler_clusters else {})
        variants = {f"v{number:02}": renamed(variant, f"v{number:02}")
                    for number, variant in enumerate(variants_of(rng, tenant))}
        if failing := failing_tenants(cluster | {"tenants": variants}):
            script = cluster
            tenant = min((variants[one] for one in sorted(failing)), key=size)
    return script | {"tenants": {name: renamed(tenant, name)}}
