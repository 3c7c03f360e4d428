"""docs/switching-railhook.md. tests/interop runs it with Railhook's SDK."""
import hmac
import json
import re
import unittest
import uuid
from base64 import b64encode

from guide import GuideCase, first_arrivals
from harness import database, receiver, sql
from old_railhook import KEY, PROJECT, SALT, OldRailhook, secret_for
from procedures import DOCS, shell

PROMTOOL = DOCS.parent / "build/tools/promtool"


def payload_of(key):
    """Railhook compresses every other one."""
    return {"key": key, "note": "é" * (int(key[-1]) % 2 * 600 + 1)}


class Railhook(GuideCase):
    page = "switching-railhook.md"

    def setUp(self):
        super().setUp()
        self.statuses = {}
        origin, self.requests = self.enterContext(receiver(self.statuses))
        self.start_node()
        self.old = OldRailhook(self.enterContext(database("template0")), origin)
        self.variables |= {
            "RAILHOOK_DATABASE_URL": self.old.db,
            "WEBHOOK_ENCRYPTION_KEYS": f"1:an older key, 2:{KEY}",
            "WEBHOOK_ENCRYPTION_SALT": SALT}
        self.keys = []

    def verify(self, body, headers, secret):
        def sign(*parts):
            return hmac.digest(secret.encode(), ".".join(parts).encode(),
                               "sha256")

        time = headers["X-Timestamp"]
        self.assertEqual(headers["X-Signature"],
                         f"t={time},v1={sign(time, body).hex()}")
        digest = sign(headers["webhook-id"], headers["webhook-timestamp"], body)
        self.assertEqual(headers["webhook-signature"],
                         f"v1,{b64encode(digest).decode()}")

    def arrival(self, request):
        headers, body = request.headers, request.body.decode()
        self.verify(body, headers, secret_for(request.path))
        key = headers["Idempotency-Key"][:-37]
        self.assertEqual(json.loads(body), payload_of(key))
        for name in "webhook-id", "X-Event-Id", "X-Delivery-Id":
            self.assertEqual(str(uuid.UUID(headers[name])), headers[name])
        return request.path, key, int(headers["X-Sequence-Number"])

    def publish(self, key, payload):
        self.api.call("POST", "/v1/events", {
            "tenant": PROJECT, "type": "order.paid", "payload": payload},
            idempotency_key=key)

    def produce(self, send):
        key = f"order-{len(self.keys)}"
        send(key, payload_of(key))
        self.keys.append(key)

    def count(self, status):
        return sql(self.db, "select count(*) from deliveries where status = %s "
                   "and created_at between now() - interval '1 hour' and "
                   "now() + interval '1 minute'", status)[0][0]

    def import_endpoints(self):
        inexact = self.old.add_endpoint("/inexact", "refund.*.failed")
        sql(self.old.db, """
            update subscriptions set retry_delays = '1,2', max_attempts = 20,
              custom_headers = '{"X-Team": "billing"}'
            where ordering_enabled""")
        self.assertIn(f"{inexact}: refund.*.failed",
                      self.follow("Import the endpoints"))
        paused = self.api.call("GET", "/v1/endpoints?health=paused")["data"]
        self.assertEqual([one["uid"] for one in paused], [inexact])

    def check_recording_rules(self):
        rules = self.block("Monitor", "yaml")
        metrics = self.admin.request("GET", "/metrics").body.decode()
        samples = re.findall(r"(?m)^(postrider_\S+) (\d[\d.]*)$", metrics)
        (self.folder / "rules.yml").write_text(rules)
        (self.folder / "test.yml").write_text(json.dumps({
            "rule_files": ["rules.yml"],
            "tests": [{
                "interval": "1m",
                "input_series": [{"series": series, "values": value}
                                 for series, value in samples],
                "promql_expr_test": [
                    {"expr": f"count({name})", "eval_time": "0m",
                     "exp_samples": [{"labels": "{}", "value": 1}]}
                    for name in re.findall(r"record: (\w+)", rules)]}]}))
        shell(f"'{PROMTOOL}' test rules test.yml", self.folder)

    def test_there_and_back(self):
        old, before = self.old, []
        self.produce(old.ingest)
        sql(old.db, "update deliveries set next_retry_at = now() + '6 hours' "
                    "where sequence_number is null")
        stop_producer = self.repeat(lambda: self.produce(old.ingest))
        stop_workers = self.repeat(lambda: before.extend(old.work()))
        self.import_endpoints()
        self.until_more(lambda: before)

        stop_workers()
        self.until_more(lambda: self.keys)
        self.follow("Switch")
        self.follow("Switch", 1)
        self.until_more(lambda: self.keys)
        stop_producer()
        self.follow("Switch", 1)
        stop_producer = self.repeat(lambda: self.produce(self.publish))
        self.until_more(lambda: self.keys)

        sql(self.db, self.block("Monitor", "sql"))
        self.statuses["/unordered"] = 400
        self.until(lambda: self.count("DLQ"))
        del self.statuses["/unordered"]
        self.statuses["/ordered"] = 503
        self.until(lambda: self.count("PENDING") >= 5)
        self.check_recording_rules()

        self.follow("Go back")
        for line in (self.folder / "counters").read_text().splitlines():
            _, name, value = line.split()
            old.redis[name] = int(value)
        stop_producer()
        without_gap = len(self.keys)
        stop_producer = self.repeat(lambda: self.produce(old.ingest))
        self.statuses.clear()
        self.until(lambda: not self.count("PENDING"))
        self.until_more(lambda: self.keys)
        stop_producer()

        arrivals = (before + first_arrivals(map(self.arrival, self.requests))
                    + old.work())
        self.assertCountEqual([one for one in arrivals if one[0] != "/ordered"],
                              [("/unordered", key, 0) for key in self.keys])
        _, keys, numbers = map(list, zip(*(one for one in arrivals
                                           if one[0] == "/ordered")))
        self.assertEqual(keys, self.keys)
        self.assertEqual(numbers, sorted(set(numbers)))
        self.assertEqual(numbers[:without_gap],
                         list(range(1201, 1201 + without_gap)))
        self.assertEqual(
            {(one.path, one.headers["X-Team"]) for one in self.requests},
            {("/ordered", "billing"), ("/unordered", None)})


if __name__ == "__main__":
    unittest.main()
