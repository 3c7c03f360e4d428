"""Reads Railhook's database; see switching-railhook.md.

endpoints  prints the input of `postrider import endpoints`
move       publishes the open deliveries, and closes them in Railhook
"""
import gzip
import hashlib
import json
import os
import re
import subprocess
import sys
from base64 import b64decode, b64encode
from collections.abc import Iterator
from functools import cache
from typing import Any

import psycopg
from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from psycopg.rows import dict_row

Row = dict[str, Any]

ENDPOINTS = """
    select e.*, json_agg(s order by s.event_type) as subscriptions
    from endpoints e
    join projects p on p.id = e.project_id and p.deleted_at is null
    join subscriptions s on s.endpoint_id = e.id and s.enabled
    where e.deleted_at is null group by e.id"""
OPEN = "status in ('PENDING', 'PROCESSING')"
OPEN_EVENTS = f"""
    select v.*, v.payload::text as body, array_agg(d.id) as deliveries,
           array_agg(distinct d.endpoint_id::text) as endpoints
    from deliveries d join events v on v.id = d.event_id
    where {OPEN} and d.endpoint_id in (select id from ({ENDPOINTS}) e)
    group by v.id order by v.created_at, min(d.sequence_number)"""


def setting(name: str) -> str:
    return os.environ.get(name) or sys.exit(f"set {name}")


@cache
def ciphers() -> list[AESGCM]:
    if versions := os.environ.get("WEBHOOK_ENCRYPTION_KEYS"):
        keys = [one.partition(":")[2].strip() for one in versions.split(",")]
    else:
        keys = [setting("WEBHOOK_ENCRYPTION_KEY")]
    salt = setting("WEBHOOK_ENCRYPTION_SALT").encode()
    return [AESGCM(hashlib.pbkdf2_hmac("sha256", key.encode(), salt, 65536))
            for key in keys]


def secret_of(endpoint: Row) -> str:
    nonce = b64decode(endpoint["secret_iv"])
    encrypted = b64decode(endpoint["secret_encrypted"])
    for cipher in ciphers():
        try:
            return cipher.decrypt(nonce, encrypted, None).decode()
        except InvalidTag:
            continue
    sys.exit(f"endpoint {endpoint['id']}: wrong encryption key or salt")


def settings_of(subscription: Row) -> Row:
    delays = " ".join(f"{int(seconds)}s"
                      for seconds in subscription["retry_delays"].split(","))
    return {
        "ordering": "strict" if subscription["ordering_enabled"] else "none",
        "retry": f"{delays} attempts={subscription['max_attempts']} "
                 "jitter=50-150%",
        "retry_statuses": re.sub(
            r">=(\d+)", r"\1-",
            subscription.get("retryable_statuses", "408,429,5xx")),
        "timeout_seconds": subscription["timeout_seconds"],
        "headers": json.loads(subscription["custom_headers"] or "{}")}


def pattern_of(subscription: Row) -> str:
    return re.sub(r"\*.*", "*", subscription["event_type"])


def differences(endpoint: Row) -> Iterator[str]:
    if endpoint["mtls_enabled"]:
        yield "its client certificate is not imported"
    first = endpoint["subscriptions"][0]
    for one in endpoint["subscriptions"]:
        name = one["event_type"]
        if settings_of(one) != settings_of(first):
            yield f"{name} gets the settings of {first['event_type']}"
        if one["payload_template"] or one.get("transformation_id"):
            yield f"the transformation of {name} is not imported"
        if "*" in name.removesuffix("**"):
            yield f"{name} now matches any type below {pattern_of(one)}"


def print_endpoints(db: psycopg.Connection[Row]) -> None:
    for row in db.execute(ENDPOINTS):
        state = "enabled"
        for difference in differences(row):
            print(f"endpoint {row['id']}: {difference}", file=sys.stderr)
            state = "paused"
        if not (row["enabled"]
                and row["verification_status"] in ("VERIFIED", "SKIPPED")):
            state = "disabled"
        print(json.dumps({
            "tenant": str(row["project_id"]), "id": str(row["id"]),
            "url": row["url"], "description": row["description"],
            "profile": "railhook", "secret": secret_of(row), "state": state,
            "rate": row["rate_limit_per_second"] or None,
            "types": sorted(set(map(pattern_of, row["subscriptions"]))),
            **settings_of(row["subscriptions"][0])}))


def event_line(row: Row) -> str:
    body = (gzip.decompress(b64decode(row["payload"]))
            if row["payload_compressed"] else row["body"].encode())
    key = row["idempotency_key"] or ""
    return json.dumps({
        "tenant": str(row["project_id"]), "type": row["event_type"],
        "id": key if re.fullmatch(r"[\w.:-]+", key, re.A) else str(row["id"]),
        "endpoint_ids": row["endpoints"], "content_type": "application/json",
        "payload_base64": b64encode(body).decode()})


def move(db: psycopg.Connection[Row]) -> None:
    with db.cursor("events", withhold=True) as events:
        events.execute(OPEN_EVENTS)
        while rows := events.fetchmany(500):
            if subprocess.run(
                    ["postrider", "send", "--ndjson", "-"], text=True,
                    input="\n".join(map(event_line, rows))).returncode:
                sys.exit("fix the error above, and run this again")
            db.execute("update deliveries set status = 'FAILED', "
                       "next_retry_at = null where id = any(%s)",
                       [[one for row in rows for one in row["deliveries"]]])
    for row in db.execute("select endpoint_id, count(*) from deliveries "
                          f"where {OPEN} group by 1"):
        print(f"endpoint {row['endpoint_id']}: {row['count']} left, which "
              "are new or have no enabled subscription", file=sys.stderr)


if __name__ == "__main__":
    commands = {"endpoints": print_endpoints, "move": move}
    command = commands.get(" ".join(sys.argv[1:])) or sys.exit(__doc__)
    with psycopg.connect(setting("RAILHOOK_DATABASE_URL"), autocommit=True,
                         row_factory=dict_row) as connection:
        command(connection)
