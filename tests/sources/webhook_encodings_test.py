"""Incoming webhooks with a gzip body, or a time inside the signature header."""
import base64
import gzip
import json
import time
import unittest

from harness import sql
from webhook_case import SharedWebhookCase, hex_mac

PLAIN = b'{"id":"a","type":"order.paid"}'
PACKED = gzip.compress(PLAIN)
LARGE = gzip.compress(b'"%s"' % (b"x" * 1_500_000))


class Encodings(SharedWebhookCase):
    def setUp(self):
        super().setUp()
        self.put("s", "hmac", id_field="id", max_body_bytes=50_000)

    def send(self, body, coding="gzip", signed=None):
        return self.post("s", body, {"Content-Encoding": coding,
                                     "X-Signature": hex_mac(signed or body)})

    def test_accepts_a_time_and_signatures_in_one_header(self):
        now = int(time.time())
        for form, stamp, status in (
                ("t={0},v1={1}", now * 1000, 200), ("t={0},v1={1}", now, 200),
                ("v1=00, v1={1}, t={0}", now, 200), ("t={0}", now, 401),
                ("t={0}000,v1={1}", now, 401), ("t={0},v1={1}", "", 401),
                ("t={0},v1={1}", (now - 900) * 1000, 401),
                ("t={0},v1={1},t=" + str(now), now + 900, 401),
                ("t={0},v1=" + hex_mac(PLAIN), now, 401)):
            value = form.format(stamp, hex_mac(f"{stamp}.".encode() + PLAIN))
            self.assertEqual(
                self.post("s", PLAIN, {"X-Signature": value}).status, status,
                value)
        self.eventually(lambda: self.rejections("s"),
                        {"bad_signature": 3, "stale_timestamp": 3})

    def test_gzip_is_read_inflated_and_forwarded_as_it_came(self):
        self.node.api.call("PUT", "/v1/event-types/order.paid", {
            "schema": {"required": ["id"]}, "validate": "reject"})
        for path, keys in {
                "/format": {"format": "standard"},
                "/binary": {"format": "cloudevents-binary"},
                "/both": {"format": "standard",
                          "template": {"body": "${payload}"}},
                "/body": {"template": {"body": {"n": "${payload.id}"}}},
                "/head": {"template": {"headers": {"N": "${payload.id}"}}},
        }.items():
            self.node.api.call("POST", "/v1/endpoints", keys | {
                "tenant": self.tenant, "types": ["order.paid"],
                "url": self.origin + path})
        self.assertEqual(self.send(PACKED).status, 200)
        members = gzip.compress(PLAIN[:5]) + gzip.compress(PLAIN[5:])
        self.assertTrue(self.send(members, "X-GZIP").json()["duplicate"])
        self.assertEqual(
            self.send(gzip.compress(b'{"type":"order.paid"}')).status, 422)
        got = {one.path: one for one in self.delivered(6)}
        self.assertEqual(
            {path: one.body for path, one in got.items()
             if one.headers["Content-Encoding"] == "gzip"},
            {"/hook": PACKED, "/head": PACKED, "/binary": PACKED})
        self.assertEqual(got["/head"].headers["N"], "a")
        self.assertIn(b'"data":' + PLAIN, got["/both"].body)
        self.assertEqual(got["/body"].body, b'{"n":"a"}')
        self.assertEqual(json.loads(got["/format"].body)["data_base64"],
                         base64.b64encode(PACKED).decode())

    def publish_with_schema(self, *payloads):
        self.node.api.call("PUT", "/v1/event-types/large", {
            "schema": {"type": "string"}, "validate": "reject"})
        results = self.node.api.call("POST", "/v1/events/batch", [
            {"tenant": self.tenant, "type": "large",
             "content_type": "application/json",
             "headers": {"Content-Encoding": "gzip"},
             "payload_base64": base64.b64encode(payload).decode()}
            for payload in payloads])["results"]
        return str([one["problem"]["errors"] for one in results
                    if "problem" in one]).encode()

    def test_a_batch_shares_one_limit_for_its_schema_checks(self):
        body = self.publish_with_schema(*[LARGE] * 5)
        self.assertEqual(body.count(b"inflate to over 4 MiB"), 3, body)
        self.assertEqual(self.types(), ["large"] * 2)

    def test_a_malformed_payload_costs_a_batch_only_what_it_inflated(self):
        body = self.publish_with_schema(LARGE[:-1], PACKED[:12], LARGE, LARGE)
        self.assertEqual(body.count(b"is not valid gzip"), 2, body)
        self.assertEqual(body.count(b"inflate to over 4 MiB"), 1, body)
        self.assertEqual(self.types(), ["large"])

    def remove_older_node(self):
        sql(self.db, "delete from postrider.node where name = 'old'")
        self.eventually(lambda: self.send(PACKED).status, 200)

    def test_rejects_what_does_not_inflate_within_the_limit(self):
        for body, status in (
                (gzip.compress(b"x" * 50_000), 200),
                (gzip.compress(b"x" * 50_001), 413),
                (gzip.compress(b"x" * 30_000) * 2, 413), (PLAIN, 400),
                (PACKED[:-1], 400), (PACKED + b"x", 400), (b"", 400)):
            self.assertEqual(self.send(body).status, status, body)
        self.assertEqual(self.send(PACKED, signed=PLAIN).status, 401)
        for coding in "br", "gzip, gzip":
            self.assertEqual(self.send(PACKED, coding).status, 415)
        self.assertEqual(len(self.types()), 1)
        self.eventually(lambda: self.rejections("s"), {
            "too_large": 2, "bad_encoding": 4, "bad_signature": 1})
        sql(self.db, "insert into postrider.node (id, name, role, migrations) "
            "values (gen_random_uuid(), 'old', 'worker', 108)")
        self.addCleanup(self.remove_older_node)
        self.eventually(lambda: self.send(PACKED).json().get("code"),
                        "upgrade_in_progress")


if __name__ == "__main__":
    unittest.main()
