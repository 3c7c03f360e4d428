"""The application's outbox tables, which all tenants share."""
import json
import uuid

import psycopg2
from harness import poll, sql
from observations import Row

# The source of each table, by the `via` of a step.
TABLES = {
    "outbox": {"kind": "postgresql-outbox", "poll": "100ms"},
    "write_back": {"kind": "postgresql-outbox", "poll": "100ms",
                   "mark_when": "delivered", "columns.attempts": "attempts",
                   "columns.last_error": "last_error",
                   "columns.failed_at": "failed_at"},
    "replication": {"kind": "postgresql-replication"}}
COLUMNS = ["tenant", "ordering_key", "content_type", "headers"]
TABLE = """
create table {} (
  position serial, id text primary key, tenant text, type text, payload bytea,
  ordering_key text, content_type text, headers jsonb,
  published_at timestamptz, failed_at timestamptz,
  attempts int not null default 0, last_error text)"""
INSERT = """
insert into {} (id, tenant, type, payload, ordering_key, content_type, headers)
select * from unnest(%s, %s, %s, %s::bytea[], %s, %s, %s::jsonb[])"""
ROWS = """
select id, extract(epoch from published_at)::float8, failed_at is not null
from write_back where tenant = %s order by position"""


class Outboxes:
    def __init__(self, url):
        self.url = url
        self.slot = f"slot_{uuid.uuid4().hex}"
        # Each insert has its own instead, so that they can commit out of order.
        self.connection = psycopg2.connect(url)
        self.connection.autocommit = True
        for table in TABLES:
            sql(url, TABLE.format(table))

    def source(self, table):
        return TABLES[table] | {
            "name": table, "table": table, "url": self.url,
            **{f"columns.{name}": name for name in COLUMNS},
            **({"slot": self.slot} if table == "replication" else {})}

    def insert(self, table, messages):
        """In one transaction."""
        sql(self.url, INSERT.format(table),
            *([one[name] for one in messages]
              for name in ("id", "tenant", "type", "payload", "ordering_key",
                           "content_type")),
            [json.dumps(one["headers"]) for one in messages])

    def rows(self, tenant):
        """The tenant's rows in the table that gets outcomes written back."""
        cursor = self.connection.cursor()
        cursor.execute(ROWS, [tenant])
        return [Row(*row) for row in cursor]

    def reset(self, row):
        sql(self.url, "update write_back set attempts = 0, failed_at = null "
            "where id = %s", row.key)

    def close(self):
        """An active slot would keep the database from being dropped."""
        self.connection.close()
        assert poll(lambda: not sql(
            self.url, "select from pg_replication_slots "
            "where database = current_database() and active"))
