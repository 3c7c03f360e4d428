"""Large incoming webhooks, and GitHub's ids that several hooks share."""
import base64
import hmac
import json
import socket
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from operator import itemgetter

import psycopg2
from harness import TIMEOUT, poll, sql
from webhook_case import WebhookCase, github, post

MIB = 1 << 20


def body_of(size):
    return json.dumps({"a": "x" * (size - 9)}).encode()


class WebhookLimits(WebhookCase):
    def announce(self, size, client="127.0.0.1"):
        """Sends only the headers; returns the status that follows."""
        peer = self.enterContext(socket.create_connection(
            ("127.0.0.1", self.node.api.port), TIMEOUT, (client, 0)))
        peer.sendall("POST /in/in HTTP/1.1\r\nHost: a\r\nExpect: "
                     f"100-continue\r\nContent-Length: {size}\r\n\r\n".encode())
        return int(peer.recv(100).split()[1])

    def test_the_limit_that_is_shown_is_in_force(self):
        self.node = self.start("")
        for config, provider, keys, limit in (
                ("", "github", {}, 25 * MIB), ("", "stripe", {}, MIB),
                ("", "hmac", {}, 256 << 10),
                ("", "hmac", {"max_body_bytes": 5 * MIB}, 5 * MIB),
                ("", "github", {"max_body_bytes": 9000}, 9000),
                ("", "github", {"max_body_bytes": 60 * MIB}, 25 * MIB),
                ("incoming.max_body = '2MiB'", "github", {}, 2 * MIB),
                ("api.max_buffered_bytes = '40MiB'", "github", {}, 10 * MIB),
                ("api.max_body = '30MiB'", "stripe", {}, 30 * MIB)):
            with self.subTest(config=config, provider=provider, keys=keys):
                self.node.reload(config + "\n[[tenant]]\nid = 'acme'")
                shown = self.put("in", provider, **keys)
                self.assertEqual(shown["effective_max_body_bytes"], limit)
                self.assertEqual(self.announce(limit + 1), 413)
                self.assertEqual(
                    self.post("in", b" " * limit, {}).status, 401)
        self.assertEqual(self.rejections("in")["too_large"], 9)

    def test_a_push_of_25_mb_is_delivered_whole(self):
        self.node = self.start(self.endpoint("push"))
        self.put("in")
        body = body_of(25_000_000)
        self.assertEqual(self.post("in", body, github(body)).status, 200)
        self.assertTrue(self.delivered(1)[0].body == body)

    def test_another_node_signs_a_large_event_in_every_format(self):
        self.node = self.start("", "node.role=api")
        self.start("", name="b")
        self.put("in")
        forms = {"/raw": ({}, lambda body: body),
                 "/cloud": ({"format": "cloudevents"}, itemgetter("data")),
                 "/batch": ({"format": "cloudevents", "batch": {}},
                            lambda body: body[0]["data"])}
        key = b"k" * 24
        for path, (keys, _) in forms.items():
            self.node.api.call("POST", "/v1/endpoints", {
                "tenant": "acme", "url": self.origin + path, "types": ["*"],
                "secret": "whsec_" + base64.b64encode(key).decode()} | keys)
        sizes = [MIB + 1, 20, 3 * MIB, MIB]
        for body in map(body_of, sizes):
            self.assertEqual(self.post("in", body, github(body)).status, 200)
        got = {path: [] for path in forms}
        for one in self.delivered(12):
            signed = "{webhook-id}.{webhook-timestamp}.".format_map(one.headers)
            mac = hmac.digest(key, signed.encode() + one.body, "sha256")
            self.assertEqual(one.headers["webhook-signature"],
                             "v1," + base64.b64encode(mac).decode())
            payload = forms[one.path][1](json.loads(one.body))
            got[one.path].append(len(json.dumps(payload)))
        self.assertEqual(got, dict.fromkeys(forms, sizes))

    def test_a_receiver_that_responds_first_gets_the_whole_body(self):
        self.node = self.start("")
        self.put("in")
        server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        server.settimeout(TIMEOUT)
        self.node.api.call("POST", "/v1/endpoints", {
            "tenant": "acme", "types": ["*"],
            "url": f"http://127.0.0.1:{server.getsockname()[1]}/"})
        body = body_of(12 * MIB)
        for reads in (True, False):
            self.assertEqual(self.post("in", body, github(body)).status, 200)
            peer = self.enterContext(server.accept()[0])
            request = self.enterContext(peer.makefile("rb"))
            while request.readline().strip():
                pass
            peer.sendall(b"HTTP/1.1 204 OK\r\nConnection: close\r\n\r\n")
            size = 0
            # Slowly, so that the node finds its socket full.
            while reads and (part := request.read(MIB // 4)):
                size += len(part)
                time.sleep(0.03)
            self.assertEqual(size, len(body) if reads else 0)
        query = "select outcome::text, error from postrider.any_attempt"
        self.eventually(lambda: sql(self.db, query), [("succeeded", None)] * 2)

    def test_a_lost_connection_for_payloads_costs_no_attempt(self):
        self.node = self.start(self.endpoint("push"))
        self.put("in")
        body = body_of(2 * MIB)
        for count in (1, 2):
            self.assertEqual(self.post("in", body, github(body)).status, 200)
            self.delivered(count)
            self.assertEqual(sql(self.db, """
                select pg_terminate_backend(pid) from pg_stat_activity
                where datname = current_database()
                  and application_name = 'postrider payloads'"""), [(True,)])
        self.eventually(lambda: sql(
            self.db, "select outcome::text from postrider.any_attempt"),
            [("succeeded",)] * 2)

    def test_unverified_bodies_do_not_use_the_buffer_of_the_api(self):
        self.node = self.start("", "api.max_buffered_bytes=2MiB")
        self.put("in")
        statuses = [self.announce(512 << 10) for _ in range(3)]
        self.assertEqual(statuses, [100, 100, 503])
        self.assertEqual(self.announce(512 << 10, "127.0.0.2"), 100)
        # A shared buffer would leave this caller a quarter of a mebibyte.
        event = {"tenant": "acme", "type": "a", "payload": "x" * 250_000}
        self.node.api.call("POST", "/v1/events/batch", [event, event])

    def test_other_events_pass_large_ones(self):
        self.node = self.start("", "ingest.timeout=60s")
        self.put("in")
        body = body_of(2 * MIB)
        with closing(psycopg2.connect(self.db)) as blocker, \
                ThreadPoolExecutor() as pool:
            blocker.cursor().execute("""
                select postrider.publish('acme', 'a', '{}'::jsonb, 'k');
                update postrider.event_key set key = 'webhook in slow'""")
            large = [pool.submit(self.post, "in", body,
                                 github(body, delivery="slow"))
                     for _ in range(3)]
            self.assertTrue(poll(lambda: sql(
                self.db, "select from pg_stat_activity where datname = "
                "current_database() and wait_event = 'transactionid'")))
            for _ in range(20):
                self.assertEqual(self.status_with("in"), 200)
            self.assertFalse(any(one.done() for one in large))
            blocker.rollback()
            self.assertEqual([one.result().status for one in large], [200] * 3)

    def test_hooks_that_share_a_delivery_id(self):
        self.node = self.start("")
        nodes = [self.node, self.start("", name="b")]
        self.put("in")

        def send(delivery, hook, node=0, source="in"):
            body = b'{"hook": %d}' % hook
            return post(nodes[node].api.port, f"/in/{source}", body, github(
                body, delivery=delivery) | {"X-GitHub-Hook-ID": hook}).json()

        first = [send("d", hook) for hook in (1, 2, 3)]
        self.assertEqual([one["duplicate"] for one in first], [False] * 3)
        self.assertEqual([send("d", hook, 1) for hook in (1, 2, 3)],
                         [one | {"duplicate": True} for one in first])
        # Earlier releases deduplicate on this key.
        self.assertEqual(self.node.api.call(
            "GET", f"/v1/events/{first[0]['id']}")["key"], "webhook in d")
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda n: send(f"e{n // 8}", n % 2, n // 2 % 2),
                          range(80)))
        self.assertEqual(len(self.types()), 3 + 20)
        self.put("one", id_header="X-GitHub-Delivery")
        self.assertEqual([send("f", hook, source="one")["duplicate"]
                          for hook in (1, 2)], [False, True])


if __name__ == "__main__":
    unittest.main()
