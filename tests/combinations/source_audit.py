"""Makes rows of the outbox tables fail, and reads the sources' missed events.

The rows belong to a tenant that does not exist until they are retried.
"""

from concurrent.futures import ThreadPoolExecutor

from harness import poll
from missed_audit import await_reading
from missed_rules import miscounted_rows
from observations import SourceCounts

ROWS = 3


def read_source_counts(cluster, table, unpublished):
    listed = {
        row["id"]: row["condition"].get("missed", 0)
        for row in cluster.rows("/v1/missed?kind=source")
    }
    condition = cluster.get(f"/v1/sources/{table}", 1)["condition"]
    return SourceCounts(
        table,
        unpublished,
        {"condition": condition.get("missed", 0), "list": listed.get(table, 0)},
    )


def audit_source(cluster, outboxes, table):
    tenant = f"late-{table}"

    def await_counts(unpublished):
        return await_reading(
            lambda: read_source_counts(cluster, table, unpublished),
            miscounted_rows,
        )

    def is_published_by_a_retry():
        call, response = cluster.request(
            0, "POST", f"/v1/sources/{table}/retry", {"all": True}
        )
        assert call.status == 202, response.body
        return len(list(cluster.rows(f"/v1/events?tenant={tenant}"))) == ROWS

    row = {
        "tenant": tenant,
        "type": "order.paid",
        "payload": b"{}",
        "ordering_key": "a",
        "content_type": "application/json",
        "headers": {},
    }
    outboxes.insert(table, [row | {"id": f"{tenant}.{n}"} for n in range(ROWS)])
    before = await_counts(ROWS)
    cluster.request(0, "PUT", f"/v1/tenants/{tenant}", {})
    poll(is_published_by_a_retry)
    return [before, await_counts(0)]


def audit_sources(cluster, outboxes, tables):
    """Returns each source's counts before and after the retry."""
    with ThreadPoolExecutor() as pool:
        audits = pool.map(
            lambda table: audit_source(cluster, outboxes, table), tables
        )
        return [counts for audit in audits for counts in audit]
