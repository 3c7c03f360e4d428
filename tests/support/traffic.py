"""Continuous producers, a receiver, and a comparison of what both saw.

An event's key is `PRODUCER-NUMBER`. It determines the type, the payload and the
ordering key, so each producer is one stream at every endpoint.
"""
import hmac
import http.server
import json
import random
import threading
import time
from base64 import b64decode, b64encode
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from email.message import Message
from typing import Any
from uuid import UUID

import psycopg2

from harness import Client, poll

TENANT = "acme"
TYPES = [f"load.t{number}" for number in range(5)]
MAX_EVENTS = 2000  # per producer
PAUSE = 0.1  # between a producer's requests

# Publishes one event and returns its id and whether it was a duplicate.
Publish = Callable[[str], tuple[str, bool]]


def number_of(key: str) -> int:
    return int(key.rpartition("-")[2])


def producer_of(key: str) -> str:
    return key.rpartition("-")[0]


def type_of(key: str) -> str:
    return TYPES[number_of(key) % len(TYPES)]


def payload_of(key: str) -> bytes:
    return f'{{"key":"{key}", "name":"Zoë", "total":1.50}}'.encode()


def event_of(key: str) -> dict[str, Any]:
    return {"tenant": TENANT, "id": key, "type": type_of(key),
            "ordering_key": producer_of(key),
            "content_type": "application/json",
            "payload_base64": b64encode(payload_of(key)).decode()}


def public_id(event: str) -> str:
    value = UUID(event).int
    return "evt_" + "".join("0123456789abcdefghjkmnpqrstvwxyz"[value >> at & 31]
                            for at in range(125, -1, -5))


def over_http(choose: Callable[[], Client], key: str) -> Publish:
    def publish(event: str) -> tuple[str, bool]:
        response = choose().request("POST", "/v1/events", event_of(event), key)
        assert response.status in (200, 201), (response.status, response.body)
        return response.json()["id"], response.status == 200
    return publish


@contextmanager
def over_sql(db: str, batch: bool = False) -> Iterator[Publish]:
    """Keeps one connection and prepared statement, as an application does."""
    call = ("publish_batch(array[$1], array[$2], array[$3], keys => array[$4], "
            "ordering_keys => array[$5])" if batch else
            "publish($1, $2, $3, key => $4, ordering_key => $5)")
    with closing(psycopg2.connect(db)) as connection:
        cursor = connection.cursor()
        cursor.execute(f"""set role postrider_producer;
            prepare publish (text, text, bytea, text, text) as
            select event, duplicate from postrider.{call}""")
        connection.commit()

        def publish(key: str) -> tuple[str, bool]:
            with connection:
                cursor.execute("execute publish (%s, %s, %s, %s, %s)", (
                    TENANT, type_of(key), payload_of(key), key,
                    producer_of(key)))
                event, duplicate = cursor.fetchone()
            return public_id(event), duplicate
        yield publish


class Producer(threading.Thread):
    """Publishes while in a `with` block. It never retries a failure."""

    def __init__(self, name: str, publish: Publish) -> None:
        super().__init__(name=name)
        self.publish = publish
        self.accepted: dict[str, str] = {}  # event ids by key
        self.error: Exception | None = None
        self.stopping = threading.Event()

    def __enter__(self) -> "Producer":
        self.start()
        return self

    def __exit__(self, *_: Any) -> None:
        self.stopping.set()
        self.join()
        self.count()

    def count(self) -> int:
        if self.error:
            raise AssertionError(f"producer {self.name} failed") from self.error
        return len(self.accepted)

    def run(self) -> None:
        choose = random.Random(self.name).randrange
        try:
            for number in range(MAX_EVENTS):
                key = f"{self.name}-{number}"
                event, duplicate = self.publish(key)
                assert not duplicate, key
                self.accepted[key] = event
                if number % 4 == 3:
                    key = f"{self.name}-{choose(number)}"
                    assert self.publish(key) == (self.accepted[key], True), key
                if self.stopping.wait(PAUSE):
                    return
            raise AssertionError("ran out of events")
        except Exception as error:
            self.error = error


def await_events(producers: Iterable[Producer], count: int) -> None:
    """Waits until each producer has published `count` more."""
    goals = {producer: producer.count() + count for producer in producers}
    assert poll(lambda: all(producer.count() >= goal
                            for producer, goal in goals.items()))


@dataclass
class Request:
    endpoint: str
    key: str
    headers: Message
    body: bytes
    status: int = 0

    def number(self, header: str) -> int:
        return int(self.headers[f"X-Postrider-{header}"])


@dataclass
class Endpoint:
    id: str
    kind: str
    type: str
    secret: bytes


class Receiver(http.server.ThreadingHTTPServer):
    """Responds with the status that `behaviour` gives for an endpoint's kind.

    The default is 204.
    """

    request_queue_size = 1024

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.requests: list[Request] = []
        self.endpoints: dict[str, Endpoint] = {}
        self.behaviour: dict[str, Callable[[Request], int]] = {}

    def __enter__(self) -> "Receiver":
        threading.Thread(target=self.serve_forever, args=(0.05,)).start()
        return self

    def __exit__(self, *_: Any) -> None:
        self.shutdown()
        self.server_close()

    def subscribe(self, api: Client, kind: str, type: str,
                  **fields: Any) -> None:
        path = f"/{kind}/{type}/{len(self.endpoints)}"
        created = api.call("POST", "/v1/endpoints", {
            "tenant": TENANT, "types": [type], "ordering_key": "event",
            "url": f"http://127.0.0.1:{self.server_port}{path}",
            "retry": "1s 2s attempts=100", **fields})
        self.endpoints[path] = Endpoint(
            created["id"], kind, type,
            b64decode(created["secret"].removeprefix("whsec_")))

    def ids(self, kind: str) -> list[str]:
        return [one.id for one in self.endpoints.values() if one.kind == kind]

    def missing(self, keys: Iterable[str], since: int = 0) -> list[Any]:
        """The endpoints and keys without a success from request `since` on."""
        arrived = {(request.endpoint, request.key)
                   for request in self.requests[since:] if request.status < 300}
        return [(path, key) for key in keys for type in [type_of(key)]
                for path, endpoint in self.endpoints.items()
                if endpoint.type == type and (path, key) not in arrived]

    def await_all(self, keys: Iterable[str], since: int = 0) -> None:
        def describe() -> str:
            lost = self.missing(keys, since)
            return f"{len(lost)} deliveries are lost: {lost[:5]}"

        poll(lambda: not self.missing(keys, since), describe)

    def check_contents(self, accepted: dict[str, str], since: int = 0) -> None:
        """Each request has its event's id and bytes, and a valid signature."""
        for request in self.requests[since:]:
            headers = request.headers
            signed = (f"{headers['webhook-id']}.{headers['webhook-timestamp']}."
                      .encode() + payload_of(request.key))
            digest = hmac.digest(self.endpoints[request.endpoint].secret,
                                 signed, "sha256")
            assert (headers["webhook-signature"], request.body,
                    headers["X-Postrider-Event-Id"]) == (
                f"v1,{b64encode(digest).decode()}", payload_of(request.key),
                accepted[request.key]), (request, headers.items())

    def check_no_duplicates(self) -> None:
        """One id per delivery, no attempt twice, and none after a success."""
        deliveries = defaultdict(list)
        for request in self.requests:
            deliveries[request.endpoint, request.key].append(request)
        for name, requests in deliveries.items():
            seen = [(one.headers["webhook-id"], one.number("Attempt"),
                     one.status < 300) for one in requests]
            assert seen == [(seen[0][0], attempt, attempt == len(seen) - 1)
                            for attempt in range(len(seen))], (name, [
                                (*one, request.headers["User-Agent"])
                                for one, request in zip(seen, requests)])

    def check_order(self, since: int = 0) -> None:
        """First attempts arrived in the order of publishing."""
        last: dict[tuple[str, str], Request] = {}
        for request in self.requests[since:]:
            if request.number("Attempt") > 0:
                continue
            stream = request.endpoint, producer_of(request.key)
            if before := last.get(stream):
                assert (number_of(before.key) < number_of(request.key)
                        and before.number("Sequence")
                        < request.number("Sequence")), (before, request)
            last[stream] = request


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Receiver

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        key = json.loads(body)["key"]
        request = Request(self.path, key, self.headers, body)
        behaviour = self.server.behaviour.get(self.path.split("/")[1])
        request.status = behaviour(request) if behaviour else 204
        self.server.requests.append(request)
        # So that a node usually has requests in flight when it is stopped.
        time.sleep(0.01)
        self.send_response_only(request.status)
        self.send_header("Content-Length", "0")
        self.end_headers()
