"""Reads the counts of missed events, recovers them, and reads the counts again.

It runs when everything else has been observed, and keeps its calls and requests
apart, so that the other rules still see the failures that a script left behind.
Only `count_retries` is a step of a script.
"""
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace

from bulk_actions import act_on_selection
from facts import Facts
from harness import sql
from missed_rules import lacks, miscounted_retries, miscounts, nothing_lacks
from observations import REPORT_WITHIN, Audit, Counts
from recovery import recover
from settings import DISTANT_RETRY

# With these, a healthy receiver accepts every event in time.
WORKING_FIELDS = {"url": "http", "template": None, "rate": None,
                  "retry": "500ms attempts=100"}


def read_counts(tenant, others_are_idle):
    """The requests go to different nodes."""
    cluster, scope = tenant.cluster, f"tenant={tenant.name}"
    rows = list(cluster.rows("/v1/missed?"))
    listed = {row["id"]: row["condition"].get("missed", 0) for row in rows}
    counts = Counts()
    for endpoint in tenant.fields:
        path = f"/v1/endpoints/{tenant.ids[endpoint]}"
        condition = cluster.get(path, 1)["condition"]
        live = cluster.get(f"{path}/missed", 2)
        counts.endpoints[endpoint] = {
            "condition": condition.get("missed", 0), "live": live["count"],
            "list": listed.get(tenant.ids[endpoint], 0)}
        if live["more"] or condition.get("missed_more"):
            counts.capped.add(endpoint)
    counts.sums = {
        "list": cluster.get(f"/v1/missed?{scope}", 0)["totals"]["events"],
        "tenant": cluster.get(f"/v1/tenants/{tenant.name}",
                              1)["condition"].get("missed", 0),
        "overview": cluster.get(f"/v1/overview?{scope}", 2)["missed"]["events"]}
    if others_are_idle:
        others = sum(listed[row["id"]] for row in rows
                     if row.get("tenant") != tenant.name)
        counts.sums["overview of all, less the other tenants"] = (
            cluster.get("/v1/overview")["missed"]["events"] - others)
    return counts


def await_reading(read, violations, readings=REPORT_WITHIN):
    """Returns the first reading that is right, or else the last one."""
    for _ in range(readings):
        reading = read()
        if not any(violations(reading)):
            break
        time.sleep(1)
    return reading


def skip_documented_delays(tenant):
    """recovery.md: what has expired or is gone can count for another hour, and
    counting has a budget of time, which a starved machine uses up."""
    seen = tenant.seen
    outdated = {tenant.ids[one.endpoint] for one in seen.deliveries
                if one.state in ("failed", "cancelled")
                and (one.event in seen.expired_payloads
                     or (event := seen.events.get(one.event))
                     and (event.expires_at or event.is_old))}
    with tenant.cluster.database.in_use():
        sql(tenant.cluster.db, """
            update postrider.missed_scan set rested_at = now();
            update postrider.missed m set due_at = least(due_at, now())
            from postrider.endpoint e where e.id = m.endpoint
              and postrider.endpoint_public_id(e.public_id) = any(%s)""",
            list(outdated))


def await_counts(tenant, expected):
    def read():
        skip_documented_delays(tenant)
        return read_counts(tenant, others_are_idle=True)

    return await_reading(read, lambda counts: miscounts(counts, expected))


def only_refused(tenant, endpoint):
    """The deliveries that the receiver has seen and not accepted, and those
    that got no response, as when the proxy fails during a request."""
    attempts = tenant.cluster.rows(
        f"/v1/attempts?endpoint={tenant.ids[endpoint]}")
    unanswered = {row["delivery"] for row in attempts
                  if not row.get("status_code")}
    seen = [(item.delivery, request.status)
            for request in list(tenant.receiver.requests)
            if request.endpoint == endpoint for item in request.items]
    return ({delivery for delivery, _ in seen}
            - {delivery for delivery, status in seen if status == 200}
            | unanswered)


def count_retries(tenant):
    """recovery.md: they count once the endpoint has a problem."""
    def read():
        skip_documented_delays(tenant)
        return (read_counts(tenant, others_are_idle=False),
                {endpoint: only_refused(tenant, endpoint)
                 for endpoint, fields in tenant.fields.items()
                 if fields["retry"] == DISTANT_RETRY})

    tenant.seen.waiting = await_reading(
        read, lambda reading: miscounted_retries(*reading), 2 * REPORT_WITHIN)


@contextmanager
def recording_in_audit(tenant):
    seen = tenant.seen
    tenant.seen = replace(
        seen, calls=seen.audit.calls, health={},
        versions={name: list(old) for name, old in seen.versions.items()})
    try:
        yield
    finally:
        tenant.seen = seen


def recover_all(tenant):
    missing = [endpoint for endpoint, values
               in tenant.seen.audit.before.endpoints.items()
               if any(values.values())]
    with recording_in_audit(tenant):
        for endpoint in missing:
            for step in ({"do": "patch", "fields": WORKING_FIELDS},
                         {"do": "enable"}, {"do": "resume"}):
                tenant.act_on_endpoint(step | {"endpoint": endpoint})
        act_on_selection(tenant, {"do": "recover_all", "endpoint": "",
                                  "whole_tenant": True, "node": 1})
        recover(tenant)


def facts_now(tenant, requests):
    return Facts(replace(tenant.seen, requests=list(requests)))


def audit_missed(tenants, requests):
    """Gives each tenant's observations their `audit`."""
    def count(tenant):
        expected = lacks(facts_now(tenant, requests))
        tenant.seen.audit = Audit(await_counts(tenant, expected))

    def count_again(tenant):
        audit = tenant.seen.audit
        audit.after = await_counts(tenant, nothing_lacks(Facts(tenant.seen)))
        audit.requests = [request for request in requests[earlier:]
                          if request.endpoint in tenant.ids]

    last_expiry = max((event.expires_at or 0 for tenant in tenants
                       for event in tenant.seen.events.values()), default=0)
    time.sleep(max(0, last_expiry - time.time()))
    with ThreadPoolExecutor(len(tenants)) as pool:
        list(pool.map(count, tenants))
        earlier = len(requests)
        list(pool.map(recover_all, tenants))
        list(pool.map(count_again, tenants))
