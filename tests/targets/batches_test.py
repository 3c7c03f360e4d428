"""How batches are filled, ordered and encoded."""
import base64
import json
import threading
import time
import unittest

from batch_case import BatchCase
from harness import TIMEOUT, poll

# Any reformatting would change these bytes.
PAYLOAD = '{ "total": 10.50, "big": 12345678901234567890123, "é": "\\u00e9" }'
NEVER_MS = 60_000


class Filling(BatchCase):
    def test_the_largest_batch_fills(self):
        self.create(1000, NEVER_MS)
        self.publish(3000)
        self.finish()
        self.assertEqual(self.sizes(), [1000] * 3)

    def test_max_bytes_bounds_the_body(self):
        self.create(batch={"max_bytes": 4096, "max_wait_ms": 300})
        self.publish(60, padding="case n when 30 then 5000 else 100 end")
        self.finish()
        self.assertEqual(self.accepted(), list(range(60)))
        self.assertEqual([batch.numbers for batch in self.batches
                          if len(batch.body) > 4096], [[30]])
        self.assertGreater(len(self.batches[0].body), 3600)

    def test_a_batch_ends_at_another_member_of_its_group(self):
        for name in "ab":
            self.create(100, 500, name, order_group="g", ordering="strict",
                        stream_sequence=True)
        self.publish(60, kind="case when n between 20 and 22 then 'b' "
                              "else 'a' end")
        self.finish()
        self.assertEqual(self.sizes(), [20, 3, 37])
        self.assertEqual(self.accepted(), list(range(60)))
        self.assertEqual([item["stream_sequence"] for batch in self.batches
                          for item in batch.items], list(range(1, 61)))

    def test_max_in_flight_counts_requests(self):
        release = threading.Event()
        self.addCleanup(release.set)
        self.answer = lambda batch: release.wait(TIMEOUT) and 204
        self.create(10, NEVER_MS, ordering="none", max_in_flight=2)
        self.publish(50)
        poll(lambda: len(self.batches) >= 2)
        time.sleep(0.3)
        self.assertEqual(self.sizes(), [10, 10])
        release.set()
        self.finish()

    def test_cancelled_and_erased_deliveries_are_left_out(self):
        self.create(4, NEVER_MS)
        events = [self.api.call("POST", "/v1/events", {
            "tenant": self.tenant, "type": "a", "payload": {"n": n}})["id"]
            for n in range(3)]
        found = self.api.call("GET", f"/v1/deliveries?event={events[1]}")
        self.api.call("POST", f"/v1/deliveries/{found['data'][0]['id']}/cancel")
        self.api.call("DELETE", f"/v1/events/{events[2]}/payload")
        time.sleep(1)
        self.publish(3, start=3)
        self.finish()
        self.assertEqual(self.batches[0].numbers, [0, 3, 4, 5])


class Encoding(BatchCase):
    def send(self, payload, content_type="application/json", **fields):
        return self.api.call("POST", "/v1/events", {
            "tenant": self.tenant, "type": "a", "content_type": content_type,
            "payload_base64": base64.b64encode(payload).decode(), **fields})

    def deliver(self, format_name):
        self.create(3, NEVER_MS, format=format_name, headers={"X-Own": "1"})
        self.event = self.send(PAYLOAD.encode(), id="order-17",
                               correlation_id="c", headers={"X-Shop": "7"})
        self.send(b"\xff\x00", "image/png")
        self.send(b"{broken")
        self.finish()
        [batch] = self.batches
        self.verify(batch)
        self.assertIn(PAYLOAD.encode(), batch.body)
        self.assertEqual(batch.headers["X-Postrider-Batch-Size"], "3")
        self.assertEqual(batch.headers["X-Own"], "1")
        self.assertNotIn("X-Shop", batch.headers)
        found = self.api.call("GET", f"/v1/deliveries?event={self.event['id']}")
        self.delivery = found["data"][0]["id"]
        return batch

    def test_raw(self):
        batch = self.deliver("raw")
        first, binary, broken = batch.items
        self.assertEqual(batch.headers["Content-Type"], "application/json")
        self.assertRegex(first.pop("timestamp"), r"^\d{4}-.*Z$")
        self.assertEqual(first, {
            "id": self.delivery, "event_id": self.event["id"], "type": "a",
            "sequence": int(batch.headers["X-Postrider-Sequence"]),
            "event_key": "order-17", "correlation_id": "c",
            "headers": {"X-Shop": "7"}, "data": json.loads(PAYLOAD)})
        self.assertEqual((binary["content_type"], binary["data_base64"]),
                         ("image/png", "/wA="))
        self.assertEqual(base64.b64decode(broken["data_base64"]), b"{broken")

    def test_envelope(self):
        first = self.deliver("envelope").items[0]
        self.assertEqual((first["id"], first["event_id"], first["event_name"]),
                         (self.delivery, "order-17", "a"))

    def test_cloudevents(self):
        batch = self.deliver("cloudevents")
        first = batch.items[0]
        self.assertEqual(batch.headers.get_content_type(),
                         "application/cloudevents-batch+json")
        self.assertEqual((first["id"], first["webhookid"]),
                         ("order-17", self.delivery))
        self.assertEqual(json.loads(first["webhookheaders"]), {"X-Shop": "7"})

    def test_a_test_request_is_an_array(self):
        self.create()
        self.api.call("POST", self.path + "/test", {"payload": {"n": 1}})
        [batch] = self.batches
        self.verify(batch)
        self.assertEqual(batch.numbers, [1])
        self.assertEqual(batch.headers["X-Postrider-Test"], "true")

    def test_removing_the_field_releases_what_waits(self):
        self.create(10, NEVER_MS)
        self.publish(2)
        time.sleep(0.5)
        self.api.call("PATCH", self.path, {"batch": None})
        self.finish()
        self.assertEqual([batch.items["n"] for batch in self.batches], [0, 1])


if __name__ == "__main__":
    unittest.main()
