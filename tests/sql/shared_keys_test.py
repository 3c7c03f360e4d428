"""An idempotency key deduplicates between SQL and HTTP."""
import base64
import json
import random
import unittest

from psycopg2 import errors

from harness import receiver, sql
from node_case import NodeCase

VALUES = {
    "type": ["a.b", "a-b/c"],
    "payload": [b"{}", b"{ }", '"é"'.encode()],
    "content_type": ["application/json", "text/plain"],
    "ordering_key": [None, "é", "7"],
    "headers": [None, {"Zz": "1", "a-long": "", "B": '"'}, {"B": "2"}]}
ONE = """select duplicate from postrider.publish('acme', %s, %s, key => %s,
  content_type => %s, ordering_key => %s, headers => %s::jsonb)"""
MANY = """select duplicate from postrider.publish_many(
  array['acme', 'acme'], array[%s, 'other'], array[%s, '1'],
  keys => array[%s, null], content_types => array[%s, 'text/plain'],
  ordering_keys => array[%s, null], headers => array[%s::jsonb, null])
  where ordinal = 1"""


class SharedKeys(NodeCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.api.call("PUT", "/v1/tenants/acme", {})

    def publish(self, statement, key, event):
        """Returns the HTTP status, or its equivalent for a SQL statement."""
        if not statement:
            body = event | {"tenant": "acme", "id": key}
            body["payload_base64"] = base64.b64encode(
                body.pop("payload")).decode()
            return self.api.request("POST", "/v1/events", body).status
        try:
            (duplicate,), = sql(
                self.db, statement, event["type"], event["payload"], key,
                event["content_type"], event["ordering_key"],
                json.dumps(event["headers"]))
        except errors.UniqueViolation:
            return 409
        return 200 if duplicate else 201

    def test_only_the_same_content_is_a_duplicate(self):
        rng = random.Random(1)
        for first, second in ("", ONE), ("", MANY), (ONE, ""), (MANY, ""):
            for field, values in VALUES.items():
                key = str(rng.random())
                event = {name: rng.choice(VALUES[name]) for name in VALUES}
                event[field], other = rng.sample(values, 2)
                self.assertEqual([
                    self.publish(first, key, event),
                    self.publish(second, key, event),
                    self.publish(second, key, event | {field: other})
                ], [201, 200, 409], (first, event, other))

    def test_chosen_endpoints_make_another_event(self):
        origin, _ = self.enterContext(receiver({}))
        self.api.call("POST", "/v1/endpoints", {
            "tenant": "acme", "uid": "hook", "url": origin, "types": ["none"]})
        event = {name: values[0] for name, values in VALUES.items()}
        self.assertEqual(self.publish(ONE, "k", event), 201)
        self.assertEqual(
            self.publish("", "k", event | {"endpoint_ids": ["hook"]}), 409)


if __name__ == "__main__":
    unittest.main()
