"""The field `key` is the same idempotency key as SQL's and the header's."""
import random
import unittest

from harness import node, sql
from node_case import NodeCase

KEY = "welcome:ada@example.com"


class EventKey(NodeCase):
    def event(self, **fields):
        return {"tenant": self.tenant, "type": "a.b", "payload": {}} | fields

    def post(self, event, **options):
        return self.api.request("POST", "/v1/events", event, **options)

    def test_any_key_of_sql_is_a_duplicate_over_http_on_any_node(self):
        seeded = random.Random(1)
        visible = [chr(code) for code in range(33, 127)]
        keys = [KEY, "outbox:shop:17", "ce:1", "..", "%41", "x" * 256, *(
            "".join(seeded.choices(visible, k=seeded.randint(3, 40)))
            for _ in range(30))]
        for key in keys:
            sql(self.db, "select postrider.publish(%s, 'a.b', '{}', key => %s)",
                self.tenant, key)
            response = self.post(self.event(key=key))
            self.assertEqual((response.status, response.json()["key"]),
                             (200, key))
        with node(self.db, "node.name=other") as (other, _):
            batch = other.call("POST", "/v1/events/batch",
                               [self.event(key=key) for key in keys])
        self.assertEqual([one["status"] for one in batch["results"]],
                         [200] * len(keys))

    def test_the_header_and_the_id_name_the_same_event(self):
        self.assertEqual(self.post(self.event(key=KEY)).status, 201)
        self.assertEqual(self.post(self.event(), idempotency_key=KEY).status,
                         200)
        self.assertEqual(self.post(self.event(key=KEY, payload=1)).status, 409)
        self.assertEqual(self.post(self.event(key=17)).status, 201)
        self.assertEqual(self.post(self.event(id="17")).status, 200)

    def test_a_conflict_points_at_the_field_that_was_sent(self):
        def pointers(problem):
            return [one["pointer"] for one in problem["errors"]]

        self.post(self.event(key="taken"))
        events = {"/id": self.event(id="taken", payload=1),
                  "/key": self.event(key="taken", payload=1)}
        for pointer, event in events.items():
            for header in None, "taken", "other":
                with self.subTest(pointer=pointer, header=header):
                    response = self.post(event, idempotency_key=header)
                    self.assertEqual(pointers(response.json()), [pointer])
        batch = self.api.call("POST", "/v1/events/batch",
                              [self.event(type=None), *events.values()])
        self.assertEqual([pointers(one["problem"]) for one in batch["results"]],
                         [["/type"], ["/id"], ["/key"]])

    def test_a_bad_key_is_named(self):
        for fields in ({"key": "a b"}, {"key": "é"}, {"key": ""}, {"key": 1.5},
                       {"key": "x" * 257}, {"key": "a", "id": "a"}):
            with self.subTest(fields):
                response = self.post(self.event(**fields))
                self.assertEqual(response.status, 422)
                self.assertEqual(
                    [one["pointer"] for one in response.json()["errors"]],
                    ["/key"])


if __name__ == "__main__":
    unittest.main()
