"""Large payloads are stored compressed and come back unchanged."""
import json
import random
import unittest
from contextlib import suppress

from psycopg2 import errors

from harness import (RELEASE, database, migrated_database, node, poll,
                     postrider, receiver, sql)

STORED = """select pg_column_compression(payload), pg_column_size(payload)
            from postrider.event where type = %s"""


def order(lines):
    return {"lines": [{"sku": f"A-{line * 7919 % 100_000}", "quantity": line,
                       "note": "größer"} for line in range(lines)]}


class Compression(unittest.TestCase):
    def test_payloads_are_delivered_byte_for_byte(self):
        self.db = self.enterContext(migrated_database())
        origin, received = self.enterContext(receiver({}))
        api, _ = self.enterContext(node(self.db))
        api.call("PUT", "/v1/tenants/acme", {})
        api.call("POST", "/v1/endpoints",
                 {"tenant": "acme", "url": origin, "types": ["*"]})
        payloads = {"small": json.dumps(order(3)).encode(),
                    "inline": json.dumps(order(60)).encode(),
                    "large": json.dumps(order(3000)).encode(),
                    "random": random.Random(1).randbytes(8192)}
        for name, payload in payloads.items():
            sql(self.db, """select postrider.publish('acme', %s, %s::bytea,
                              content_type => 'application/octet-stream')""",
                name, payload)
        self.assertTrue(poll(lambda: len(received) == len(payloads)))
        self.assertEqual([one.body for one in received],
                         list(payloads.values()))
        for event in api.call("GET", "/v1/events")["data"]:
            payload = payloads[event["type"]]
            self.assertEqual(event["size"], len(payload))
            self.assertEqual(api.request(
                "GET", f"/v1/events/{event['id']}/payload").body, payload)
        for name in ("inline", "large"):
            [(method, size)] = sql(self.db, STORED, name)
            self.assertEqual(method, "lz4")
            self.assertLess(size, len(payloads[name]) / 2)
        self.assertEqual(sql(self.db, STORED, "random"), [(None, 8192)])

    def test_an_upgrade_covers_today_and_later_days(self):
        self.db = self.enterContext(database())
        with suppress(errors.DuplicateObject, errors.UniqueViolation):
            sql(self.db, "create role postrider_producer nologin")
        sql(self.db, (RELEASE / "dump.sql").read_text("utf-8"))
        sql(self.db, "select postrider.make_partitions(2)")
        stored = "select id, md5(payload) from postrider.event order by id"
        before = sql(self.db, stored)
        postrider("migrate", "up", db=self.db)
        self.assertEqual(sql(self.db, stored), before)
        sql(self.db, """select postrider.make_partition(
                          'event', (now() at time zone 'UTC')::date + 400)""")
        sql(self.db, """
            insert into postrider.event
              (id, tenant, kind, type, content_type, deliveries, payload)
            select postrider.uuid_at(now() + days * interval '24 h'), 'acme',
                   'event', 'probe', 'application/json', 0, %s
            from unnest(array[0, 1, 400]) as days""",
            json.dumps(order(200)).encode())
        self.assertEqual([row[0] for row in sql(self.db, STORED, "probe")],
                         ["lz4"] * 3)


if __name__ == "__main__":
    unittest.main()
