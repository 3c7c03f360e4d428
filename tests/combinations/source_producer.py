"""Hands one tenant's events to sources, which publish them."""
import gzip
import hmac
import math
import time

from harness import poll
from observations import Call

WEBHOOK_SECRET = "test-only-incoming-secret"


class SourceProducer:
    def __init__(self, cluster, seen, outboxes, queue):
        self.cluster, self.seen = cluster, seen
        self.outboxes, self.queue = outboxes, queue
        self.waiting = []
        self.has_webhook_source = False

    def publish(self, step, events, messages):
        """Does not wait for a table or queue to be read."""
        began = time.time()
        for event, message in zip(events, messages, strict=True):
            event.began, event.source = began, step["via"]
            message["id"] = key = f"{self.seen.tenant}.{event.name}"
            message["payload"] = event.payload
            self.seen.sourced[key] = event
            self.waiting.append(key)
        if step["via"] == "gzip":
            for message in messages:
                self.post(step["node"], message)
        elif step["via"] == "queue":
            self.queue.send(messages)
        else:
            self.outboxes.insert(step["via"], messages)

    def post(self, node, message):
        source = f"in-{self.seen.tenant}"
        if not self.has_webhook_source:
            call, response = self.cluster.request(
                node, "PUT", f"/v1/sources/{source}", {
                    "tenant": self.seen.tenant, "provider": "hmac",
                    "secret": WEBHOOK_SECRET, "id_header": "X-Id",
                    "type_header": "X-Type", "forward_headers": ["X-Account"]})
            assert call.status < 300, response.body
            self.has_webhook_source = True
        # Level 0 keeps a large body large.
        body = gzip.compress(message["payload"],
                             0 if len(message["payload"]) > 2**20 else 9)
        headers = message["headers"] | {
            "Content-Type": message["content_type"], "Content-Encoding": "gzip",
            "X-Id": message["id"], "X-Type": message["type"],
            "X-Signature": hmac.digest(WEBHOOK_SECRET.encode(), body,
                                       "sha256").hex()}

        def status():
            call, _ = self.cluster.request(node, "POST", f"/in/{source}", body,
                                           headers)
            # incoming.md, "Managing sources": another node learns of it later.
            return call.status != 404 and call.status

        assert (answer := poll(status)) == 200, answer

    def event_id(self, key):
        found = self.cluster.get(
            f"/v1/search?tenant={self.seen.tenant}&q={key}")
        return next((row["id"] for row in found["data"]), None)

    def await_events(self):
        """Waits for each source's last event; the checker reports a loss."""
        last = {self.seen.sourced[key].source: key for key in self.waiting}
        for key in last.values():
            poll(lambda key=key: self.event_id(key))
        ended = time.time()
        for key in self.waiting:
            self.seen.sourced[key].ended = ended
        self.waiting = []

    def reset_row(self, step):
        """The call has no end, since the source acts on it at some time."""
        failed = [row for row in self.outboxes.rows(self.seen.tenant)
                  if row.has_failed]
        if failed:
            row = failed[step["index"] % len(failed)]
            self.seen.calls.append(Call("reset_row", time.time(), math.inf,
                                        subject=self.event_id(row.key)))
            self.outboxes.reset(row)
