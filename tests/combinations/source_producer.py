"""Hands one tenant's events to sources, which publish them."""
import gzip
import hmac
import math
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import providers
from harness import PollTimeout, poll
from observations import Call

WEBHOOK_SECRET = "test-only-incoming-secret"


class SourceProducer:
    def __init__(self, cluster, seen, outboxes, queue):
        self.cluster, self.seen = cluster, seen
        self.outboxes, self.queue = outboxes, queue
        self.waiting = []
        self.webhook_sources = set()

    def publish(self, step, events, messages):
        """Does not wait for a table or queue to be read."""
        began = time.time()
        for event, message in zip(events, messages, strict=True):
            event.began, event.source = began, step["via"]
            message["id"] = key = self.key_of(event)
            message["payload"] = event.payload
            self.seen.sourced[key] = event
            self.waiting.append(key)
        if step["via"] == "gzip":
            for message in messages:
                self.post_gzip(step["node"], message)
        elif step["via"] == "provider":
            self.post_as(step["provider"], step, events)
        elif step["via"] == "queue":
            self.queue.send(messages)
        else:
            self.outboxes.insert(step["via"], messages)

    def key_of(self, event):
        return f"{self.seen.tenant}.{event.name}"

    def webhook_source(self, node, settings):
        """Creates it on first use, and returns its id."""
        source = f"{settings['provider']}-{self.seen.tenant}"
        if source not in self.webhook_sources:
            call, response = self.cluster.request(
                node, "PUT", f"/v1/sources/{source}", settings | {
                    "tenant": self.seen.tenant,
                    "forward_headers": ["X-Account"]})
            assert call.status < 300, response.body
            self.webhook_sources.add(source)
        return source

    def post_as(self, provider, step, events):
        """A redelivery goes to the next node.

        The request id becomes the `correlation_id`, which identifies an event
        whatever the node has deduplicated on.
        """
        node = step["node"]
        source = self.webhook_source(node, providers.source_settings(provider))

        def send(to, event, is_retry=False):
            body, headers = providers.webhook(provider, event, is_retry)
            self.post(to, source, body, headers | {
                "X-Account": event.account, "X-Request-Id": self.key_of(event)})

        nodes = [node, node + 1] if step["redeliver"] == "at once" else [node]
        with ThreadPoolExecutor(len(nodes)) as pool:
            for event in events:
                providers.reshape(provider, event)
                list(pool.map(send, nodes, [event] * len(nodes)))
        if step["redeliver"] == "afterwards":
            for event in events:
                send(node + 1, event, is_retry=True)

    def post_gzip(self, node, message):
        source = self.webhook_source(node, {
            "provider": "hmac", "secret": WEBHOOK_SECRET, "id_header": "X-Id",
            "type_header": "X-Type"})
        # Level 0 keeps a large body large.
        body = gzip.compress(message["payload"],
                             0 if len(message["payload"]) > 2**20 else 9)
        headers = message["headers"] | {
            "Content-Type": message["content_type"], "Content-Encoding": "gzip",
            "X-Id": message["id"], "X-Type": message["type"],
            "X-Signature": hmac.digest(WEBHOOK_SECRET.encode(), body,
                                       "sha256").hex()}
        self.post(node, source, body, headers)

    def post(self, node, source, body, headers):
        def status():
            call, _ = self.cluster.request(node, "POST", f"/in/{source}", body,
                                           headers)
            # incoming.md, "Managing sources": another node learns of it later.
            return call.status != 404 and call.status

        assert (answer := poll(status)) == 200, answer

    def event_id(self, key):
        if self.seen.sourced[key].source == "provider":
            found = self.cluster.request(0, "POST", "/v1/events/search", {
                "tenant": self.seen.tenant, "correlation_id": key})[1].json()
        else:
            found = self.cluster.get(
                f"/v1/search?tenant={self.seen.tenant}&q={key}")
        return next((row["id"] for row in found["data"]), None)

    def await_events(self):
        """Waits for each source's last event; the checker reports a loss."""
        last = {self.seen.sourced[key].source: key for key in self.waiting}
        for key in last.values():
            with suppress(PollTimeout):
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
