"""Nodes, producers and receivers of several tenants, and their checker."""
import http.server
import json
import os
import random
import signal
import threading
import time
import unittest
from collections import defaultdict
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from email.message import Message

import psycopg2

from harness import node, poll, sql

SETTINGS = ("delivery.heartbeat=500ms", "delivery.lease=16s")
MAX_EVENTS = 3000  # per producer


@dataclass
class Request:
    tenant: str  # whose URL it reached
    path: str
    payload: dict
    headers: Message
    body: bytes
    status: int = 0

    @property
    def id(self):
        return self.headers["webhook-id"]

    def number(self, name):
        return int(self.headers[f"X-Postrider-{name}"])


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        request = Request(self.path.split("/")[1], self.path, json.loads(body),
                          self.headers, body)
        self.server.requests.append(request)
        request.status = self.server.respond(request)
        self.send_response_only(request.status)
        self.send_header("Content-Length", "0")
        self.end_headers()


class Receiver(http.server.ThreadingHTTPServer):
    request_queue_size = 256

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.requests = []
        self.respond = lambda request: 204

    def handle_error(self, *_):
        """A killed node resets its connections."""


class Case(unittest.TestCase):
    def setUp(self):
        self.receiver = self.enterContext(Receiver())
        threading.Thread(target=self.receiver.serve_forever,
                         args=(0.05,)).start()
        self.addCleanup(self.receiver.shutdown)
        self.requests = self.receiver.requests
        self.accepted = []  # of (tenant, key), in the order of the responses
        self.begun = {}  # when each key's request began, on the monotonic clock

    def node(self, db, *settings):
        return node(db, *SETTINGS, *settings)

    def insist(self, api, method, path, body=None):
        """Repeats a request that gets 503, as a client does."""
        def attempt():
            response = api.request(method, path, body)
            return response.status != 503 and response

        response = poll(attempt)
        self.assertTrue(response and response.status < 300, response)
        return response.json()

    def subscribe(self, api, tenant, name="a", **fields):
        self.insist(api, "PUT", f"/v1/tenants/{tenant}", {})
        return self.insist(api, "POST", "/v1/endpoints", {
            "tenant": tenant, "types": ["*"], "stream_sequence": True,
            "url": self.url(tenant, name), "retry": "1s attempts=100",
            **fields})

    def url(self, tenant, name):
        return f"http://127.0.0.1:{self.receiver.server_port}/{tenant}/{name}"

    def accepted_since(self, moment):
        """A response that came later can still be from the previous server."""
        return [one for one in self.accepted if self.begun[one[1]] >= moment]

    def publish(self, api, tenant, key):
        self.begun[key] = time.monotonic()
        self.insist(api, "POST", "/v1/events", event(tenant, key))
        self.accepted.append((tenant, key))

    def publish_in_sql(self, db, tenant, key):
        self.begun[key] = time.monotonic()
        sql(db, "select from postrider.publish(%s, 'a.b', %s::text, key => %s)",
            tenant, json.dumps(event(tenant, key)["payload"]), key)
        self.accepted.append((tenant, key))

    def arrivals(self, key):
        return [one for one in self.requests if one.payload["key"] == key]

    def await_arrival(self, key):
        self.assertTrue(poll(lambda: self.arrivals(key)), f"{key} was not sent")
        return self.arrivals(key)[0]

    @contextmanager
    def load(self, seed, apis, db, tenants):
        """Publishes over HTTP and in SQL. `tenants` may change meanwhile."""
        stop = threading.Event()

        def produce(name, publish):
            dice = random.Random(f"{seed}{name}")
            for number in range(MAX_EVENTS):
                with suppress(psycopg2.Error):
                    publish(dice, dice.choice(tenants), f"{name}-{number}")
                if stop.wait(0.03):
                    return

        def over_http(dice, tenant, key):
            self.begun[key] = time.monotonic()
            if dice.choice(apis).request(
                    "POST", "/v1/events", event(tenant, key)).status == 201:
                self.accepted.append((tenant, key))

        threads = [threading.Thread(target=produce, args=one) for one in (
            ("http", over_http),
            ("sql", lambda _, *what: self.publish_in_sql(db, *what)))]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            stop.set()
            for thread in threads:
                thread.join()

    def await_more(self, count):
        """Waits until that many more events are accepted, and requests sent."""
        goals = len(self.accepted) + count, len(self.requests) + count
        self.assertTrue(poll(lambda: len(self.accepted) >= goals[0]
                             and len(self.requests) >= goals[1]))

    def check_record(self, server, must_survive):
        """Compares each tenant's requests with the drained database."""
        poll(lambda: not server.sql("table postrider.delivery"))
        self.assertEqual([one for one in self.requests
                          if one.payload["tenant"] != one.tenant], [])
        recorded, received = defaultdict(set), defaultdict(set)
        for tenant, key, url, state in server.sql("""
                select v.tenant, v.key, e.url, s.state
                from postrider.delivery_status s
                join postrider.event v on v.id = s.event
                join postrider.endpoint e on e.id = s.endpoint"""):
            self.assertEqual(state, "succeeded")
            recorded[tenant].add((key, "/" + url.split("/", 3)[3]))
        for one in self.requests:
            if one.status == 204:
                received[one.tenant].add((one.payload["key"], one.path))
        for tenant, deliveries in recorded.items():
            self.assertEqual(deliveries - received[tenant], set(),
                             f"recorded for {tenant}, but never sent")
        stored = {(tenant, key) for tenant, deliveries in recorded.items()
                  for key, _ in deliveries}
        self.assertEqual(set(must_survive) - stored, set())
        self.check_numbers_are_unique()

    def check_numbers_are_unique(self):
        for name in "Sequence", "Stream-Sequence":
            deliveries = defaultdict(set)
            first_attempts = set()
            for one in self.requests:
                deliveries[one.path, one.number(name)].add(one.id)
                if one.number("Attempt") == 0:
                    first_attempts.add((one.id, one.number(name)))
                self.assertIn((one.id, one.number(name)), first_attempts,
                              f"a retry has a new {name}")
            self.assertEqual({number: ids for number, ids in deliveries.items()
                              if len(ids) > 1}, {}, name)

    def check_numbers_rise(self, before, later_events):
        """Later events pass every number of the requests `before`."""
        later = [one for one in self.requests
                 if (one.tenant, one.payload["key"]) in set(later_events)]
        self.assertTrue(later)
        for name in "Sequence", "Stream-Sequence":
            highest = defaultdict(int)
            for one in before:
                highest[one.path] = max(highest[one.path], one.number(name))
            for one in later:
                self.assertGreater(one.number(name), highest[one.path], name)
                self.assertLess(one.number(name), 2 ** 49)

    def check_no_duplicate_or_gap(self):
        attempts = [(one.id, one.number("Attempt")) for one in self.requests]
        self.assertEqual(len(attempts), len(set(attempts)))
        numbers = defaultdict(set)
        for one in self.requests:
            numbers[one.path].add(one.number("Stream-Sequence"))
        for path, seen in numbers.items():
            self.assertEqual(sorted(seen), list(range(1, len(seen) + 1)), path)


def event(tenant, key):
    return {"tenant": tenant, "type": "a.b", "id": key,
            "payload": {"tenant": tenant, "key": key}}


def misbehave(request):
    """Fails some first attempts, and is slow for others."""
    dice = random.Random(request.payload["key"] + request.path)
    time.sleep(dice.choice([0] * 20 + [0.05, 0.4]))
    fails = dice.random() < 0.05 and request.number("Attempt") == 0
    return 500 if fails else 204


def metric(admin, series):
    lines = admin.request("GET", "/metrics").body.decode().splitlines()
    return next(float(line.split()[-1]) for line in lines
                if line.startswith(series + " "))


def changes_seen(admin):
    return {result: metric(
        admin, f'postrider_storage_history_changes_total{{result="{result}"}}')
        for result in ("intact", "lossy")}


@contextmanager
def frozen(apis):
    for api in apis:
        os.kill(api.process.pid, signal.SIGSTOP)
    try:
        yield
    finally:
        for api in apis:
            os.kill(api.process.pid, signal.SIGCONT)
