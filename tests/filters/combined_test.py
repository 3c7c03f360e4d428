"""Filters, batches, scheduling and incoming webhooks on one endpoint."""
import hmac
import json
import unittest
import urllib.request

from batch_case import BatchCase
from harness import poll, sql

EVEN = {"payload": {"even": [True]}}


def payload(number):
    return json.dumps({"n": number, "even": number % 2 == 0})


class CombinedTest(BatchCase):
    def test_incoming_webhooks_are_filtered_and_batched(self):
        self.create(size=5, wait_ms=60_000, types=["push"], filter=EVEN | {
            "headers": {"x-github-event": ["push"]}})
        self.api.call("PUT", f"/v1/sources/{self.tenant}", {
            "tenant": self.tenant, "provider": "github", "secret": "s" * 32})
        for number in range(20):
            body = payload(number).encode()
            mac = hmac.new(b"s" * 32, body, "sha256").hexdigest()
            urllib.request.urlopen(urllib.request.Request(
                f"http://127.0.0.1:{self.api.port}/in/{self.tenant}", body, {
                    "Content-Type": "application/json",
                    "X-GitHub-Event": "push",
                    "X-Hub-Signature-256": f"sha256={mac}"})).close()
        self.finish()
        self.assertEqual([batch.numbers for batch in self.batches],
                         [[0, 2, 4, 6, 8], [10, 12, 14, 16, 18]])

    def test_scheduled_deliveries_keep_their_ids_in_a_batch(self):
        self.create(filter=EVEN, ordering="strict", commit_order=True,
                    stream_sequence=True)
        sql(self.db, """
            select postrider.publish(%s, 'a', body,
                                     deliver_at => now() + interval '1 h')
            from unnest(%s) as body""",
            self.tenant, [payload(n) for n in range(8)])
        ids = [one["id"] for one in reversed(self.api.call(
            "GET", f"/v1/deliveries?tenant={self.tenant}&state=scheduled"
        )["data"])]
        self.api.call("POST", f"/v1/deliveries/{ids.pop(1)}/cancel", {})
        sql(self.db, "select postrider.publish(%s, 'a', %s)", self.tenant,
            payload(100))
        sql(self.db, "update postrider.scheduled_delivery set due_at = now();"
            "select postrider.release_scheduled(100)")
        poll(lambda: len(self.accepted()) >= 4)
        items = [item for batch in self.batches for item in batch.items]
        self.assertEqual(self.accepted(), [100, 0, 4, 6])
        self.assertEqual([item["id"] for item in items[1:]], ids)
        self.assertEqual([item["stream_sequence"] for item in items],
                         [1, 2, 3, 4])


if __name__ == "__main__":
    unittest.main()
