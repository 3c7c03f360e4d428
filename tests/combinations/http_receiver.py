"""A receiver that misbehaves on demand, with nginx for TLS and HTTP/2."""
import random
import shutil
import socket
import socketserver
import struct
import subprocess
import tempfile
import threading
import time
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path

from forward_proxy import SOURCE_ADDRESS
from harness import TLS_CERT, TLS_KEY, poll
from settings import HOSTS
from wire import decode
from ports import free_port

TOOLS = Path(__file__).resolve().parents[2] / "build/tools"
NGINX = shutil.which("nginx", path=f"{TOOLS}:/usr/sbin")
# Status 444 passes a reset on, so nginx never answers for the receiver.
NGINX_CONFIG = """
daemon off; master_process off; pid nginx.pid;
events { worker_connections 4096; }
http {
  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t;
  uwsgi_temp_path t; scgi_temp_path t;
  access_log off; error_log stderr emerg; client_body_buffer_size 128k;
  client_max_body_size 0;
  server {
    listen 127.0.0.1:%(port)d ssl http2;
    ssl_certificate %(certificate)s; ssl_certificate_key %(key)s;
    ssl_protocols TLSv1.2 TLSv1.3; ssl_verify_client optional_no_ca;
    keepalive_requests 200; keepalive_timeout 1h;
    error_page 502 504 = @reset;
    location @reset { return 444; }
    location / {
      proxy_pass http://127.0.0.1:%(backend)d;
      proxy_set_header X-Origin %(origin)s;
      proxy_set_header X-Protocol $server_protocol;
      proxy_set_header X-Certificate $ssl_client_fingerprint;
    }
  }
}
"""


def response_to(mode, body):
    """The status, or "hang" or "reset", and any further header lines."""
    match mode:
        case "hang" | "reset":
            return mode, ""
        case "retry_after":
            return 429, "Retry-After: 1\r\n"
        case "long_retry_after":
            return 503, "Retry-After: 3600\r\n"
        case "flaky":
            return random.choice([200, 200, 200, 500, 503, "reset"]), ""
        case "poison" if b"poison" in body:
            return 500, ""
        case "rejects_poison" if b"poison" in body:
            return 422, ""
        case "rejects_large" if len(body) > 600:
            return 403, ""
        case "302":
            return 302, "Location: /moved\r\n"
    return int(mode) if mode.isdigit() else 200, ""


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        with suppress(ConnectionError):
            while self.serve_request():
                pass

    def serve_request(self):
        """Returns whether the connection stays open."""
        lines = []
        while line := self.rfile.readline().decode().strip():
            lines.append(line)
        headers = {name.lower(): value.strip() for name, _, value
                   in (line.partition(":") for line in lines[1:])}
        length = int(headers.get("content-length") or 0)
        body = self.rfile.read(length)
        if not lines or len(body) < length:
            return False
        method, path, _ = lines[0].split()
        request = decode(path[1:], headers, body, method)
        request.origin = headers.get("x-origin", self.server.origin)
        request.is_proxied = self.client_address[0] == SOURCE_ADDRESS
        request.is_direct = not ("x-protocol" in headers or request.is_proxied)
        mode = self.server.modes.get(request.endpoint, "healthy")
        request.status, extra = response_to(mode, body)
        self.server.requests.append(request)
        if request.status == "hang":
            self.rfile.read()
            return False
        if request.status == "reset":
            self.connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER,
                                       struct.pack("ii", 1, 0))
            self.connection.close()
            return False
        if mode == "slow":
            time.sleep(random.uniform(0.1, 1.2))
        echo = b"" if request.status == 200 else body[:4000]
        request.answered = time.time()
        length = len(echo) + (mode == "truncated")
        self.wfile.write(f"HTTP/1.1 {request.status} Status\r\n{extra}"
                         f"Content-Length: {length}\r\n\r\n".encode() + echo)
        return mode != "truncated"


class HttpReceiver(socketserver.ThreadingTCPServer):
    daemon_threads = True
    request_queue_size = 1024

    def __init__(self, origin, requests, modes):
        super().__init__((HOSTS[origin], 0), Handler)
        self.origin, self.requests, self.modes = origin, requests, modes


@dataclass
class Origins:
    """The receiver behind each of `HOSTS`."""
    requests: list
    private_ca: str
    modes: dict = field(default_factory=dict)
    ports: dict = field(default_factory=dict)


def issue_certificate(folder, name, *options):
    """Returns the files of a new certificate and its key."""
    files = folder / f"{name}.crt", folder / f"{name}.key"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
         "ec_paramgen_curve:P-256", "-noenc", "-subj", f"/CN={name}",
         "-out", files[0], "-keyout", files[1], *options],
        check=True, capture_output=True)
    return files


@contextmanager
def listening(origin, requests, modes):
    with HttpReceiver(origin, requests, modes) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()


@contextmanager
def tls_proxy(origin, backend, certificate, key):
    """Yields the port of an nginx that forwards to the port `backend`."""
    with tempfile.TemporaryDirectory() as folder:
        port = free_port()
        Path(folder, "config").write_text(NGINX_CONFIG % {
            "port": port, "backend": backend, "certificate": certificate,
            "key": key, "origin": origin})
        with subprocess.Popen([NGINX, "-p.", "-cconfig", "-estderr"],
                              cwd=folder) as nginx:
            try:
                assert poll(Path(folder, "nginx.pid").exists)
                yield port
            finally:
                nginx.kill()


@contextmanager
def http_receiver(requests, with_tls):
    """Yields a receiver that appends to `requests`."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        ca, ca_key = issue_certificate(folder, "ca")
        origins = Origins(requests, ca.read_text())
        for origin in "http", "blockable":
            origins.ports[origin] = stack.enter_context(
                listening(origin, requests, origins.modes))
        if with_tls:
            private = issue_certificate(
                folder, "private", "-CA", ca, "-CAkey", ca_key,
                "-addext", f"subjectAltName=IP:{HOSTS['private']}",
                "-addext", "basicConstraints=CA:FALSE")
            for origin, files in (("https", (TLS_CERT, TLS_KEY)),
                                  ("private", private)):
                origins.ports[origin] = stack.enter_context(
                    tls_proxy(origin, origins.ports["http"], *files))
        yield origins
