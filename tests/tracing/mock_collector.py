"""An OTLP/HTTP collector on loopback."""
import gzip
import http.server
import json
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from email.message import Message
from typing import Any

from harness import TIMEOUT, TLS_CERT, TLS_KEY, poll

# Field number: its name in OTLP/JSON, and a converter or a nested message.
# A list marks a repeated field.
KEY_VALUES = [{1: ("key", bytes.decode),
               2: ("value", {1: ("stringValue", bytes.decode),
                             3: ("intValue", str)})}]
IDS = {1: ("traceId", bytes.hex), 2: ("spanId", bytes.hex)}
SPAN = IDS | {4: ("parentSpanId", bytes.hex), 5: ("name", bytes.decode),
              6: ("kind", int), 7: ("startTimeUnixNano", str),
              8: ("endTimeUnixNano", str), 9: ("attributes", KEY_VALUES),
              13: ("links", [IDS]), 15: ("status", {3: ("code", int)})}
SCOPE = {1: ("name", bytes.decode), 2: ("version", bytes.decode)}
REQUEST = {1: ("resourceSpans", [{
    1: ("resource", {1: ("attributes", KEY_VALUES)}),
    2: ("scopeSpans", [{1: ("scope", SCOPE), 2: ("spans", [SPAN])}])}])}


def varint(first: int, rest: Iterator[int]) -> int:
    if first < 128:
        return first
    return first - 128 + 128 * varint(next(rest), rest)


def from_protobuf(data: bytes, fields: dict[int, Any]) -> dict[str, Any]:
    message: dict[str, Any] = {}
    rest = iter(data)
    for first in rest:
        number, wire_type = divmod(varint(first, rest), 8)
        value: Any = 8 if wire_type == 1 else varint(next(rest), rest)
        if wire_type != 0:
            value = bytes([next(rest) for _ in range(value)])
        if wire_type == 1:
            value = int.from_bytes(value, "little")
        name, kind = fields[number]
        if isinstance(kind, list):
            message.setdefault(name, []).append(from_protobuf(value, kind[0]))
        else:
            message[name] = (from_protobuf(value, kind)
                             if isinstance(kind, dict) else kind(value))
    return message


def attributes(of: dict[str, Any]) -> dict[str, Any]:
    return {one["key"]: int(one["value"]["intValue"])
            if "intValue" in one["value"] else one["value"]["stringValue"]
            for one in of["attributes"]}


@dataclass
class Export:
    path: str
    headers: Message
    body: bytes

    def spans(self) -> list[dict[str, Any]]:
        """OTLP/JSON spans, each merged with its attributes and resource's."""
        request = (json.loads(self.body)
                   if self.headers["Content-Type"] == "application/json"
                   else from_protobuf(self.body, REQUEST))
        return [span | attributes(span) | attributes(source["resource"])
                for source in request["resourceSpans"]
                for scope in source["scopeSpans"] for span in scope["spans"]]


@dataclass
class Collector:
    """`answer` gives the status and body; `accepted` are exports with 200."""

    mutual_tls: bool = False
    answer: Callable[[], tuple[int, bytes]] = lambda: (200, b"")
    received: list[Export] = field(default_factory=list)
    accepted: list[Export] = field(default_factory=list)

    def __enter__(self) -> "Collector":
        collector = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                if self.headers["Content-Encoding"] == "gzip":
                    body = gzip.decompress(body)
                export = Export(self.path, self.headers, body)
                collector.received.append(export)
                status, response = collector.answer()
                if status == 200:
                    collector.accepted.append(export)
                with suppress(OSError):
                    self.send_response_only(status)
                    self.send_header("Content-Length", str(len(response)))
                    self.end_headers()
                    self.wfile.write(response)

        self.closing = threading.Event()
        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        if self.mutual_tls:
            tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH,
                                             cafile=TLS_CERT)
            tls.load_cert_chain(TLS_CERT, TLS_KEY)
            tls.verify_mode = ssl.CERT_REQUIRED
            self.server.socket = tls.wrap_socket(self.server.socket,
                                                 server_side=True)
        scheme = "https" if self.mutual_tls else "http"
        self.url = f"{scheme}://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, args=(0.05,)).start()
        return self

    def __exit__(self, *_: Any) -> None:
        self.closing.set()
        self.server.shutdown()
        self.server.server_close()

    def hang(self) -> tuple[int, bytes]:
        self.closing.wait(3 * TIMEOUT)
        return 503, b""

    def spans(self, name: str = "") -> list[dict[str, Any]]:
        """In the order in which they started."""
        return sorted((span for export in list(self.accepted)
                       for span in export.spans()
                       if name in ("", span["name"])),
                      key=lambda span: int(span["startTimeUnixNano"]))

    def wait_for(self, count: int, name: str = "") -> list[dict[str, Any]]:
        poll(lambda: len(self.spans(name)) >= count, self.spans)
        found = self.spans(name)
        assert len(found) == count, found
        return found
