"""An application that keeps writing its outbox while a test breaks things."""
import json
import tempfile
import threading
import time
import unittest
import uuid
from contextlib import contextmanager, suppress
from pathlib import Path
from unittest import mock

import harness
import psycopg2
import pymysql

EXAMPLES = Path(__file__).resolve().parents[2] / "config/examples"
ORDERS_TABLE = """
create table outbox (
  id uuid primary key, event_name varchar(255) not null,
  routing_key varchar(255) not null, envelope jsonb not null,
  occurred_at timestamptz not null, published_at timestamptz,
  attempts int not null default 0);
create index outbox_unpublished_idx on outbox (occurred_at)
  where published_at is null"""


def insert_order(server, row_id, number):
    server.sql("""
        insert into outbox (id, event_name, routing_key, envelope, occurred_at)
        values (%s, 'order.paid-up', 'order.paid-up', %s, clock_timestamp())
        """, row_id, json.dumps({"event_id": row_id, "number": number}))


class RelayCase(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(harness.migrated_database())
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.config = self.folder / "postrider.toml"
        self.variables = {}

    @contextmanager
    def writing(self, insert):
        """Calls `insert` with an id and a rising number, 5,000 at most."""
        done = threading.Event()

        def write():
            for number in range(5000):
                with suppress(psycopg2.Error, pymysql.Error):
                    insert(str(uuid.uuid4()), number)
                time.sleep(0.01)
                if done.is_set():
                    return

        writer = threading.Thread(target=write)
        writer.start()
        try:
            yield
        finally:
            done.set()
            writer.join()

    def environment(self):
        return (harness.environment(self.db) | self.variables
                | {"POSTRIDER_CONFIG": str(self.config)})

    @contextmanager
    def node(self):
        with mock.patch("harness.environment", return_value=self.environment()):
            with harness.node(self.db, "delivery.lease=4s", "http.timeout=2s",
                              "http.connect_timeout=2s",
                              "delivery.heartbeat=500ms") as (api, _):
                yield api

    def count(self, rows):
        return harness.sql(self.db, f"select count(*) from {rows}")[0][0]

    def wait_for_more(self, rows):
        wanted = self.count(rows) + 20
        self.assertTrue(harness.poll(lambda: self.count(rows) >= wanted), rows)

    def wait_for_deliveries(self):
        self.wait_for_more("postrider.any_attempt where outcome = 'succeeded'")

    def assert_relayed(self, rows, arrivals):
        """`rows` are (id, number) in order; `arrivals` add a delivery id."""
        self.assertGreater(len(rows), 50)
        self.assertEqual([each[:2] for each in dict.fromkeys(arrivals)], rows)
