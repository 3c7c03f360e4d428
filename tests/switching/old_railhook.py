"""A stand-in for Railhook, with the columns that a switch uses."""
import gzip
import hashlib
import json
import os
import uuid
from base64 import b64encode
from typing import Any

from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from harness import sql

KEY, SALT = "the master key of Railhook", "its salt"
PROJECT = str(uuid.uuid4())
TABLES = """
    create table projects (id uuid primary key, deleted_at timestamp);
    create table endpoints (
      id uuid primary key, project_id uuid, url varchar(2048),
      secret_encrypted text, secret_iv text, description text,
      enabled boolean default true, rate_limit_per_second int,
      mtls_enabled boolean default false, deleted_at timestamp,
      verification_status varchar(32) default 'SKIPPED');
    create table subscriptions (
      endpoint_id uuid, event_type varchar(255), ordering_enabled boolean,
      enabled boolean default true, max_attempts int default 7,
      timeout_seconds int default 30, payload_template text,
      transformation_id uuid,
      retry_delays text default '60,300,900,3600,21600,86400',
      retryable_statuses text default '408,429,500-599', custom_headers text);
    create table events (
      id uuid primary key, project_id uuid, event_type varchar(255),
      idempotency_key varchar(255), payload jsonb, payload_compressed boolean,
      sequence_number bigint, created_at timestamp default now());
    create table deliveries (
      event_id uuid, endpoint_id uuid, sequence_number bigint,
      id uuid primary key default gen_random_uuid(), next_retry_at timestamp,
      status varchar(50) default 'PENDING', created_at timestamp default now(),
      transformation_id uuid, ladder_resumed_at timestamp);
    create table ordering_cursors (
      endpoint_id uuid primary key, last_delivered_sequence bigint)"""


def secret_for(path):
    if path == "/whsec":
        return "whsec_" + b64encode(bytes(range(32))).decode()
    return f"url-safe_token_of_the_endpoint-{path[1:]}"


class OldRailhook:
    """Sends every event to `/ordered` and `/unordered`."""

    def __init__(self, db, origin):
        self.db, self.origin = db, origin
        sql(db, TABLES)
        sql(db, "insert into projects values (%s)", PROJECT)
        self.ordered = self.add_endpoint("/ordered", "order.**", ordered=True)
        self.unordered = self.add_endpoint("/unordered", "**")
        self.redis = {f"seq:endpoint:{self.ordered}": 1200}

    def add_endpoint(self, path, pattern, ordered=False):
        endpoint, nonce = str(uuid.uuid4()), os.urandom(12)
        key = hashlib.pbkdf2_hmac("sha256", KEY.encode(), SALT.encode(), 65536)
        secret = AESGCM(key).encrypt(nonce, secret_for(path).encode(), None)
        sql(self.db, "insert into endpoints values (%s, %s, %s, %s, %s);"
                     "insert into subscriptions values (%s, %s, %s)",
            endpoint, PROJECT, self.origin + path, b64encode(secret).decode(),
            b64encode(nonce).decode(), endpoint, pattern, ordered)
        return endpoint

    def insert(self, table: str, **columns: Any) -> None:
        sql(self.db, f"insert into {table} ({', '.join(columns)}) values %s",
            tuple(columns.values()))

    def update(self, table: str, key: str, **columns: Any) -> None:
        """`key` is the row's id, or the endpoint's for a subscription."""
        where = "endpoint_id" if table == "subscriptions" else "id"
        for name, value in columns.items():
            sql(self.db, f"update {table} set {name} = %s where {where} = %s",
                value, key)

    def add_event(self, key: str | None, text: str = "{}",
                  event_type: str = "order.paid") -> str:
        event = str(uuid.uuid4())
        if compressed := len(text) >= 1024:
            text = json.dumps(b64encode(gzip.compress(text.encode())).decode())
        self.insert("events", id=event, project_id=PROJECT, payload=text,
                    event_type=event_type, idempotency_key=key,
                    payload_compressed=compressed)
        return event

    def add_delivery(self, event: str, endpoint: str, **columns: Any) -> str:
        delivery = str(uuid.uuid4())
        self.insert("deliveries", id=delivery, event_id=event,
                    endpoint_id=endpoint, **columns)
        return delivery

    def open_deliveries(self) -> set[str]:
        return {row[0] for row in sql(self.db, """
            select id::text from deliveries
            where status in ('PENDING', 'PROCESSING')""")}

    def ingest(self, key, payload):
        event = self.add_event(key, json.dumps(payload))
        counter = f"seq:endpoint:{self.ordered}"
        self.redis[counter] += 1
        sql(self.db,
            "insert into deliveries values (%s, %s, %s), (%s, %s, null)",
            event, self.ordered, self.redis[counter], event, self.unordered)

    def work(self):
        """Completes what is due; returns each path, key and sequence number."""
        return sql(self.db, """
            with sent as (
              update deliveries set status = 'SUCCESS'
              where status = 'PENDING' and next_retry_at is null returning *),
            moved as (
              insert into ordering_cursors
              select endpoint_id, max(sequence_number) from sent
              where sequence_number is not null group by 1
              on conflict (endpoint_id) do update
              set last_delivered_sequence = excluded.last_delivered_sequence)
            select substring(url from '/[a-z]+$'), idempotency_key,
                   coalesce(sent.sequence_number, 0)
            from sent join events on events.id = event_id
            join endpoints on endpoints.id = endpoint_id order by 3""")
