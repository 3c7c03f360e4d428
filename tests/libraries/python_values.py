"""What the driver protocol cannot express.

Arguments: a node's URL, a token and a tenant.
"""
import pickle
import sys
import unittest
from dataclasses import replace
from datetime import date, datetime, timezone
from decimal import Decimal
from enum import Enum
from uuid import UUID

import psycopg
from postrider import ApiError, Client, Event, InputError, Raw, publish, verify

url, token, tenant = sys.argv[1:]
check = unittest.TestCase()
client = Client(url, token)
event = Event(tenant, Enum("Type", {"PAID": "paid"}, type=str).PAID, 1, key=0)
check.assertRaises(InputError, Client, url, None)
check.assertRaises(InputError, Client, None, token)
check.assertRaises(InputError, client.publish, vars(event))
check.assertRaisesRegex(InputError, "events", client.publish_batch, event)
for headers in None, "a: b", [("a", "b")], {b"a": b"b"}:
    check.assertRaisesRegex(InputError, "headers", verify, "key", headers, b"")
check.assertRaisesRegex(InputError, "secret", verify, 1, {}, b"")

cycle = []
cycle.append(cycle)
with psycopg.connect() as connection:
    for fields in (
            *({"payload": payload} for payload in (
                b"{}", {1}, cycle, "\ud800", [Raw("1")], Raw({}), Raw(1),
                Decimal("NaN"))),
            {"type": None}, {"key": 1.0}, {"ordering_key": "\ud800"},
            {"deliver_at": datetime(2030, 1, 1)}):
        with check.assertRaises(InputError, msg=repr(fields)):
            publish(connection, replace(event, **fields))
    publish(connection, event)
    assert publish(connection, replace(event, type="paid", key="0")).duplicate
client.publish(Event(tenant, "paid", Raw('[ "é" ]')))
client.publish(Event(tenant, "paid", [
    datetime(2030, 1, 2, tzinfo=timezone.utc), date(2030, 1, 2),
    Decimal("10.50"), UUID(int=1)]))

# Task queues pickle exceptions.
with check.assertRaises(ApiError) as caught:
    client.publish(replace(event, type=" "))
copy = pickle.loads(pickle.dumps(caught.exception))
check.assertEqual((copy.status, copy.keys), (422, ["0"]))
