"""A proxy that adds what the mock cluster lacks: TLS, SASL, a size limit, lost
acknowledgements and other advertised addresses. One request at a time."""
import base64
import hashlib
import hmac
import socket
import socketserver
import ssl
import struct
import threading
from collections.abc import Generator
from typing import Any

from harness import TLS_CERT, TLS_KEY
from kafka_mock import METADATA, PRODUCE, TOO_LARGE, MockCluster

SASL_HANDSHAKE, API_VERSIONS, SASL_AUTHENTICATE = 17, 18, 36
UNSUPPORTED_MECHANISM, AUTHENTICATION_FAILED = 33, 58
USER, PASSWORD = "relay", "s3cret pass"
Login = Generator[bytes, bytes, bytes | None]


def read_frame(peer: socket.socket) -> bytes:
    def read(count: int) -> bytes:
        data = b""
        while len(data) < count:
            if not (more := peer.recv(min(count - len(data), 65536))):
                raise ConnectionError
            data += more
        return data
    return read(int.from_bytes(read(4), "big"))


def sized(data: bytes, width: int = 4) -> bytes:
    return len(data).to_bytes(width, "big") + data


def login(mechanism: str) -> Login:
    """Is sent the client's messages. Returns the last reply, or None."""
    first = yield b""
    if mechanism == "PLAIN":
        return b"" if first == f"\0{USER}\0{PASSWORD}".encode() else None
    digest = "sha" + mechanism[-3:]
    bare = first.removeprefix(b"n,,")
    user, nonce = bare.split(b",r=")
    challenge = b"r=%sserver,s=%s,i=4096" % (nonce, base64.b64encode(b"salt"))
    final, proof = (yield challenge).split(b",p=")
    salted = hashlib.pbkdf2_hmac(digest, PASSWORD.encode(), b"salt", 4096)
    key = hmac.digest(salted, b"Client Key", digest)
    signed = b",".join((bare, challenge, final))
    signature = hmac.digest(hashlib.new(digest, key).digest(), signed, digest)
    expected = bytes(a ^ b for a, b in zip(key, signature))
    if user != f"n={USER}".encode() or base64.b64decode(proof) != expected:
        return None
    return b"v=" + base64.b64encode(hmac.digest(
        hmac.digest(salted, b"Server Key", digest), signed, digest))


class Connection(socketserver.BaseRequestHandler):
    server: "Front"

    def handle(self) -> None:
        front, peer = self.server, self.request
        front.connections += 1
        self.authenticated = not front.mechanism
        host, port = front.cluster.servers.split(":")
        try:
            if front.tls:
                peer = front.tls.wrap_socket(peer, server_side=True)
            with peer, socket.create_connection((host, port)) as self.broker:
                while True:
                    request = read_frame(peer)
                    peer.sendall(sized(request[4:8] + self.answer(request)))
        except OSError:
            pass

    def answer(self, request: bytes) -> bytes:
        front = self.server
        kind, version, _, name_size = struct.unpack_from(">hhih", request)
        body = request[10 + name_size:]
        if kind == SASL_HANDSHAKE:
            self.login = login(front.mechanism)
            next(self.login)
            known = body[2:].decode() == front.mechanism
            return (struct.pack(">hi", 0 if known else UNSUPPORTED_MECHANISM, 1)
                    + sized(front.mechanism.encode(), 2))
        if kind == SASL_AUTHENTICATE:
            return self.authenticate(body[4:])
        if kind != API_VERSIONS and not self.authenticated:
            raise ConnectionError
        if kind == PRODUCE and len(request) > front.max_request:
            front.cluster.fail_next(PRODUCE, TOO_LARGE)
        self.broker.sendall(sized(request))
        response = read_frame(self.broker)[4:]
        if kind == PRODUCE and front.acknowledgements_to_drop:
            front.acknowledgements_to_drop -= 1
            raise ConnectionError
        if kind == API_VERSIONS and response[:2] == b"\0\0":
            count = int.from_bytes(response[2:6], "big")
            return struct.pack(">hi6h", 0, count + 2, SASL_HANDSHAKE, 0, 1,
                               SASL_AUTHENTICATE, 0, 0) + response[6:]
        return self.advertise(response) if kind == METADATA else response

    def authenticate(self, message: bytes) -> bytes:
        try:
            reply = self.login.send(message)
        except StopIteration as end:
            reply = end.value
            self.authenticated = reply is not None
        error = AUTHENTICATION_FAILED if reply is None else 0
        # A broker may echo what it was sent.
        return (struct.pack(">h", error) + sized(message if error else b"", 2)
                + sized(reply or b""))

    def advertise(self, response: bytes) -> bytes:
        """Replaces the one broker, which has no rack, in version 1 or 2."""
        rest = response[16 + int.from_bytes(response[8:10], "big"):]
        brokers = [struct.pack(">i", number) + sized(host.encode(), 2)
                   + struct.pack(">ih", port, -1) for number, (host, port)
                   in enumerate(self.server.advertised, 1)]
        return struct.pack(">i", len(brokers)) + b"".join(brokers) + rest


class Front(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, cluster: MockCluster, tls: bool = False,
                 mechanism: str = "", host: str = "127.0.0.1") -> None:
        super().__init__((host, 0), Connection)
        self.cluster, self.mechanism, self.tls = cluster, mechanism, None
        self.advertised = [self.server_address]
        self.max_request = 2**30
        self.acknowledgements_to_drop = self.connections = 0
        self.origin = f"kafka{'s' * tls}://{host}:{self.server_address[1]}"
        if tls:
            self.tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH,
                                                  cafile=TLS_CERT)
            self.tls.load_cert_chain(TLS_CERT, TLS_KEY)
        threading.Thread(target=self.serve_forever, args=(0.02,)).start()

    def __exit__(self, *_: Any) -> None:
        self.shutdown()
        self.server_close()
