"""Records a release of releases.txt. Never run it to fix a failing test.

    export POSTRIDER_BINARY=build/tools/postrider-VERSION POSTRIDER_TEST_PG=...
    export PYTHONPATH=tests/support
    python3 -B tests/compatibility/record_release.py VERSION names clients calls
    python3 -B tests/compatibility/record_release.py VERSION dump

For the dumps, PostgreSQL and the binary ran 2000 days in the past, so a test
that depends on a dump being recent fails now, not years later. To do the same,
start PostgreSQL under `faketime --exclude-monotonic -f -2000d` and wrap the
binary in a script that exports the following. The last two libraries replace
jemalloc, which conflicts with libfaketime.

    FAKETIME=-2000d FAKETIME_DONT_FAKE_MONOTONIC=1
    LD_PRELOAD='/usr/$LIB/faketime/libfaketimeMT.so.1 libc.so.6 libstdc++.so.6'

A dump's only changes by SQL postpone times, here and in stored_*.py.
"""
import base64
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import calls
import client_names
import name_files
import names
import sql_use
import stored_features
import stored_integrations
from harness import (TLS_CERT, TLS_KEY, Client, database, node, poll, postrider,
                     receiver, sql)
from releases import RELEASES, ROOT, Release

NEVER = "2200-01-01T00:00:00Z"
# Parsing and serializing this JSON would change its bytes.
PAYLOAD = '{ "total":1.50,\n "name" : "Zoë \\u00e9", "a":1e2}'.encode()


def create_endpoints(api: Client, origin: str) -> dict[str, Any]:
    """Creates one endpoint per delivery state, subscribed to order.<state>."""
    settings: dict[str, dict[str, Any]] = {
        "succeeded": {}, "paused": {}, "suspended": {},
        "failed": {"auth": {"type": "bearer", "token": "test-token"}},
        "retrying": {"retry": "1h 2h"},
        "queued": {
            "description": "Every field is set", "ordering": "fifo",
            "ordering_key": "event", "max_in_flight": 7, "rate": 250.5,
            "retry": "1s 5s attempts=9 jitter=10% max_age=48h",
            "retry_statuses": "429,500-599,!501", "health_policy": "shop",
            "timeout_seconds": 19, "connect_timeout_seconds": 18.5,
            "headers": {"X-Region": "eu", "X-Api-Key": "test-header"},
            "signature": "v1 v1a header=X-Signature prefix=sha256=",
            "secret": "whsec_" + "test" * 8,
            "auth": {"type": "basic", "username": "user", "password": "test"},
            "client_certificate": {"certificate": TLS_CERT.read_text(),
                                   "key": TLS_KEY.read_text()}}}
    endpoints = {}
    for name, fields in settings.items():
        request = {"tenant": "acme", "uid": name, "url": f"{origin}/{name}",
                   "types": [f"order.{name}"], **fields}
        created = api.call("POST", "/v1/endpoints", request,
                           idempotency_key=name)
        endpoints[name] = {"id": created["id"], "request": request,
                           "secrets": [created["secret"]]}
    full = endpoints["queued"]
    path = f"/v1/endpoints/{full['id']}"
    full["secrets"].append(
        api.call("POST", f"{path}/secret/rotate", {})["secret"])
    full["public_key"] = api.call("GET", f"{path}/public-key")["public_key"]
    api.call("POST", f"/v1/endpoints/{endpoints['paused']['id']}/pause",
             {"reason": "Maintenance"})
    return endpoints


def populate(db: str) -> dict[str, Any]:
    events: list[dict[str, Any]] = []

    def send(endpoint: str, state: str, payload: bytes = PAYLOAD,
             content_type: str = "application/json") -> None:
        key = f"event-{len(events)}"
        request = {
            "tenant": "acme", "type": f"order.{endpoint}",
            "payload_base64": base64.b64encode(payload).decode(),
            "content_type": content_type, "headers": {"X-Event": key},
            "ordering_key": "order-1", "correlation_id": "checkout-1",
            "producer": "shop", "schema_version": "2",
            "occurred_at": "2020-01-02T03:04:05Z",
            "traceparent": f"00-{'1' * 32}-{'2' * 16}-01"}
        event = api.call("POST", "/v1/events", request, idempotency_key=key)

        def delivery() -> Any:
            path = f"/v1/deliveries?event={event['id']}"
            return api.call("GET", path)["data"][0]

        poll(lambda: delivery()["state"] == state, delivery)
        events.append({"id": event["id"], "key": key, "request": request,
                       "endpoint": endpoint, "state": state,
                       "delivery": delivery()["id"]})

    statuses = {"/failed": 400, "/retrying": 500, "/suspended": 410}
    with (receiver(statuses) as (origin, received),
          node(db, "health.cooldowns=1h") as (api, _)):
        api.call("PUT", "/v1/tenants/acme", {
            "name": "Acme", "max_in_flight": 50, "rate": 500,
            "ingest_rate": 1000, "daily_bytes": 10_000_000})
        api.call("PUT", "/v1/event-types/invoice.paid", {
            "description": "An invoice was paid", "validate": "reject",
            "schema": {"type": "object", "required": ["total"],
                       "properties": {"total": {"type": "number"}}},
            "sample": {"total": 1}})
        keys = {
            scope: api.call("POST", "/v1/api-keys", {
                "name": scope, "scopes": [scope], **fields})["key"]
            for scope, fields in (("admin", {}), ("ingest", {"tenant": "acme"}),
                                  ("read", {"expires_at": NEVER}))}
        endpoints = create_endpoints(api, origin)
        for state in "succeeded", "failed", "retrying":
            send(state, state)
        send("suspended", "failed")
        poll(lambda: api.call(
            "GET", "/v1/endpoints?health=suspended")["data"])
        send("suspended", "held")
        send("paused", "held")
    with node(db, "node.role=api") as (api, _):
        send("queued", "queued")
        send("queued", "queued", bytes(range(256)), "application/octet-stream")
    return {"origin": origin, "keys": keys, "endpoints": endpoints,
            "events": events,
            "webhook_ids": {hook.headers["X-Event"]: hook.headers["webhook-id"]
                            for hook in received}}


def ageless(value: Any) -> Any:
    """Leaves out the fields that change as the dump grows older."""
    if isinstance(value, list):
        return [ageless(item) for item in value]
    if isinstance(value, dict):
        return {name: ageless(child) for name, child in value.items()
                if name not in ("lag_seconds", "condition", "not_before")}
    return value


def read_responses(db: str, stored: dict[str, Any]) -> dict[str, Any]:
    paths = ["/v1/tenants", "/v1/api-keys", "/v1/event-types/invoice.paid",
             "/v1/dead-letters", "/api/v1/app/acme/endpoint"]
    for part in "features", "integrations":
        paths += stored.get(part, {}).pop("paths", [])
    for endpoint in stored["endpoints"].values():
        paths += [f"/v1/endpoints/{endpoint['id']}{suffix}"
                  for suffix in ("", "/secret", "/health")]
    for event in stored["events"]:
        paths += [f"/v1/events/{event['id']}",
                  f"/v1/deliveries/{event['delivery']}",
                  f"/v1/deliveries/{event['delivery']}/attempts"]
    with node(db, "node.role=api") as (api, _):
        responses = {path: ageless(api.call("GET", path)) for path in paths}
        # Reading a secret adds an entry, so the test must read this first.
        return {"/v1/audit-log": api.call("GET", "/v1/audit-log"), **responses}


def freeze(db: str) -> None:
    """Postpones the expiry times that no setting can disable."""
    for table, column in (("delivery", "deadline"),
                          ("endpoint_secret", "expires_at"),
                          ("endpoint_health", "retire_at"),
                          ("endpoint_health", "suspended_since"),
                          ("kept_answer", "began_at"),
                          ("scheduled_delivery", "due_at"),
                          ("operation", "ended_at"),
                          ("portal_link", "expires_at"),
                          ("webhook_source", "previous_until")):
        if sql(db, "select to_regclass(%s)", f"postrider.{table}")[0][0]:
            sql(db, f"update postrider.{table} set {column} = %s "
                    f"where isfinite({column})", NEVER)


def write_dump(release: Release, db: str) -> None:
    """Omits empty daily partitions and pg_dump's comments to save space."""
    partitions = sql(db, "select oid::regclass from pg_class "
                         "where relispartition and relkind = 'r'")
    omitted = [f"--exclude-table={name}" for name, in partitions
               if not sql(db, f"select 1 from {name}")]
    dump = subprocess.check_output(
        ["pg_dump", "--no-owner", "--rows-per-insert=500", *omitted, db],
        encoding="utf-8")
    (release.folder / "dump.sql").write_text(re.sub(
        r"(?m)^\n*--\n-- .*\n--\n|^\\(un)?restrict .*\n", "",
        dump).strip() + "\n")
    (release.folder / "migrations.sha256").write_text("".join(
        f"{checksum}  {name}.sql\n" for name, checksum in sql(
            db, "select name, checksum from postrider.migration "
                "where number > %s order by 1",
            max((one.schema for one in release.earlier()), default=0))))


def record_names(release: Release) -> None:
    with names.installation() as running:
        sampled = {"postrider_deliveries",
                   "postrider_retention_overdue_seconds"}
        poll(lambda: sampled <= dict(running.metrics()).keys())
        for kind in names.KINDS:
            found = getattr(running, kind)()
            if kind == "sql_objects" and release.includes("0.3.0"):
                found = sql_use.used_by(release, found)
            name_files.save(kind, release, set(found)
                            - name_files.load(kind, release.earlier()))


def record_clients(release: Release) -> None:
    earlier = client_names.with_clients(release.earlier())
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["tar", "-x", "-C", folder], check=True,
                       input=subprocess.check_output(
                           ["git", "archive", f"{release.commit}:clients"],
                           cwd=ROOT))
        for language in client_names.READERS:
            name_files.save(language, release,
                            set(client_names.collect(language, Path(folder)))
                            - name_files.load(language, earlier))


def record_dump(release: Release) -> None:
    with database() as db:
        postrider("migrate", "up", db=db)
        # First, since no node may deliver what `populate` leaves queued.
        stored = {}
        if release.includes("0.3.0"):
            stored["integrations"] = stored_integrations.populate(db)
        if release.includes("0.2.0"):
            stored["features"] = stored_features.populate(db)
        stored |= populate(db)
        freeze(db)
        for name, value in (("responses", read_responses(db, stored)),
                            ("contents", stored)):
            (release.folder / f"{name}.json").write_text(
                json.dumps(value, indent=1) + "\n")
        write_dump(release, db)


def main(version: str, *parts: str) -> None:
    release = RELEASES[version]
    if version not in postrider("--version").split():
        sys.exit(f"POSTRIDER_BINARY is not release {version}")
    release.folder.mkdir(exist_ok=True)
    for part in parts:
        {"names": record_names, "clients": record_clients,
         "calls": calls.record, "dump": record_dump}[part](release)


if __name__ == "__main__":
    main(*sys.argv[1:])
