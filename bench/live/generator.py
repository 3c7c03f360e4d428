"""Publishes prebuilt requests over HTTP/1.1 keep-alive connections."""
import re
import select
import socket
import time
from collections import deque
from collections.abc import Callable

from .ledger import Ledger
from .workload import PLACEHOLDER

TICK = 0.001
CONTENT_LENGTH = re.compile(rb"\r\n[Cc]ontent-[Ll]ength: *(\d+)")


def is_complete(response: bytes) -> bool:
    head = response.find(b"\r\n\r\n")
    if head < 0:
        return False
    if length := CONTENT_LENGTH.search(response, 0, head):
        return len(response) >= head + 4 + int(length[1])
    return response.endswith(b"\r\n0\r\n\r\n")


class Generator:
    """Never retries. An event that finds every connection busy waits."""

    def __init__(self, port: int, requests: list[bytes],
                 tenant_of: Callable[[int], int], ledger: Ledger,
                 connections: int) -> None:
        self.port, self.ledger, self.connections = port, ledger, connections
        self.requests = [each.split(PLACEHOLDER.encode()) for each in requests]
        self.tenant_of = tenant_of
        self.poller = select.epoll()
        self.sockets: dict[int, socket.socket] = {}
        self.idle: deque[int] = deque()
        self.in_flight: dict[int, int] = {}
        self.partial: dict[int, bytes] = {}
        self.sent = 0

    def wait(self) -> None:
        """Sending once a tick keeps the cost low at high rates."""
        time.sleep(TICK)

    def take_connection(self) -> int:
        return self.idle.pop() if self.idle else self.connect()

    def send(self, now: float) -> None:
        free = self.connections - len(self.in_flight)
        for _ in range(min(free, self.ledger.due(now) - self.sent)):
            number = self.ledger.first + self.sent
            self.sent += 1
            try:
                fd = self.take_connection()
            except OSError:
                self.ledger.respond(number, 0)
                continue
            self.in_flight[fd] = number
            parts = self.requests[self.tenant_of(number)]
            try:
                self.sockets[fd].sendall((b"%09d" % number).join(parts))
            except OSError:
                self.drop(fd)

    def receive(self) -> None:
        for fd, _ in self.poller.poll(0):
            try:
                data = self.sockets[fd].recv(16384)
            except OSError:
                data = b""
            if not data or fd not in self.in_flight:
                self.drop(fd)
            elif is_complete(data := self.partial.pop(fd, b"") + data):
                self.ledger.respond(self.in_flight.pop(fd), int(data[9:12]))
                self.idle.append(fd)
            else:
                self.partial[fd] = data

    def connect(self) -> int:
        connection = socket.create_connection(("127.0.0.1", self.port))
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.poller.register(connection, select.EPOLLIN)
        self.sockets[connection.fileno()] = connection
        return connection.fileno()

    def drop(self, fd: int) -> None:
        self.sockets.pop(fd).close()
        self.partial.pop(fd, None)
        if fd in self.in_flight:
            self.ledger.respond(self.in_flight.pop(fd), 0)
        else:
            self.idle.remove(fd)

    def close(self) -> None:
        for fd in list(self.sockets):
            self.drop(fd)
        self.poller.close()


class Producers(Generator):
    """Uses all of its connections in turn, and sends without a tick."""

    def wait(self) -> None:
        if len(self.in_flight) == self.connections:
            self.poller.poll(0.1)
        else:
            due = self.ledger.start + self.ledger.offset(self.sent)
            time.sleep(min(0.1, max(0, due - time.time())))

    def take_connection(self) -> int:
        if len(self.sockets) < self.connections:
            return self.connect()
        return self.idle.popleft()
