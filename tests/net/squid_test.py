"""Deliveries through Debian's Squid, which alone can resolve the host names.

The stock rules allow tunnels only to port 443, so the receivers and Squid's
name server use well-known ports on a loopback address of their own.
"""
import http.server
import os
import re
import shutil
import signal
import socket
import socketserver
import ssl
import subprocess
import sys
import tempfile
import textwrap
import threading
import unittest
from pathlib import Path
from typing import Any

from harness import poll, sql
from node_case import NodeCase
from ports import free_port

ROOT = Path(__file__).resolve().parents[2]
TOOLS = ROOT / "build/tools"
SQUID = (shutil.which("squid-gnutls", path=f"{TOOLS}:/usr/sbin")
         or shutil.which("squid", path=f"{TOOLS}:/usr/sbin"))
HOST = "127.82.%d.%d" % (os.getpid() // 250 % 250, os.getpid() % 250 + 1)
# Nothing here concerns access.
LOCAL_SETTINGS = """
http_port 127.0.0.1:{port}
hosts_file {folder}/hosts
dns_nameservers {host}
udp_incoming_address 127.0.0.1
access_log stdio:{folder}/access.log
cache_log {folder}/cache.log
error_directory {folder}
icon_directory {folder}
mime_table /dev/null
unlinkd_program /bin/true
pid_filename none
netdb_filename none
pinger_enable off
cache_mem 0
max_filedescriptors 1024
visible_hostname squid.corp.example
"""
LOGIN = """
auth_param basic program /bin/sed -u -e s/^user.right$/OK/ -e t -e s/.*/ERR/
acl known proxy_auth REQUIRED
acl shop dstdomain -n shop.example
http_access deny !known
http_access allow shop
"""


class Receiver(http.server.BaseHTTPRequestHandler):
    """Responds with the status that the path starts with."""

    protocol_version = "HTTP/1.1"
    received: list[tuple[str, Any]] = []

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.received.append((self.path, self.headers))
        body = b'{"access_token": "granted", "token_type": "bearer"}'
        self.send_response_only(int(self.path[1:4]))
        self.send_header("Proxy-Authenticate", "Basic")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


class NoSuchName(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        query, sock = self.request
        sock.sendto(query[:2] + b"\x81\x83" + query[4:], self.client_address)


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class SquidCase(NodeCase):
    rules = ""  # placed before the first stock rule that allows anything
    folder: Path

    @classmethod
    def serve(cls, server: socketserver.BaseServer) -> None:
        cls.enterClassContext(server)
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        cls.addClassCleanup(server.shutdown)

    @classmethod
    def start_receivers(cls) -> None:
        subprocess.run(
            ["openssl", "req", "-x509", "-nodes", "-newkey", "ec", "-pkeyopt",
             "ec_paramgen_curve:P-256", "-subj", "/CN=shop", "-addext",
             "subjectAltName=DNS:shop.example", "-out", "tls.pem", "-keyout",
             "tls.key"], cwd=cls.folder, check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(cls.folder / "tls.pem", cls.folder / "tls.key")
        secure = http.server.ThreadingHTTPServer((HOST, 443), Receiver)
        secure.socket = tls.wrap_socket(secure.socket, server_side=True)
        cls.serve(secure)
        cls.serve(http.server.ThreadingHTTPServer((HOST, 80), Receiver))
        cls.serve(socketserver.UDPServer((HOST, 53), NoSuchName))

    @classmethod
    def start_squid(cls, port: int) -> None:
        stock = re.sub(r"(?m)^(#|include|http_port|coredump_dir).*\n", "",
                       (TOOLS / "squid.conf").read_text())
        (cls.folder / "config").write_text(
            stock.replace("http_access allow",
                          cls.rules + "http_access allow", 1)
            + LOCAL_SETTINGS.format(port=port, folder=cls.folder, host=HOST))
        (cls.folder / "hosts").write_text(
            f"{HOST} shop.example inner.example\n")
        squid = cls.enterClassContext(subprocess.Popen(
            [str(SQUID), "-N", "-n", f"test{port}", "-f", "config"],
            cwd=cls.folder, stderr=subprocess.DEVNULL))
        cls.addClassCleanup(squid.send_signal, signal.SIGINT)
        poll(lambda: is_listening(port), (cls.folder / "cache.log").read_text)

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.folder.chmod(0o777)  # Squid drops its privileges
        port = free_port()
        cls.start_receivers()
        cls.start_squid(port)
        (cls.folder / "login").write_text("user:right\n")
        cls.settings = (
            f"http.proxy=http://127.0.0.1:{port}", "http.proxy_resolves=true",
            f"http.proxy_credentials_file={cls.folder}/login",
            f"http.ca_file={cls.folder}/tls.pem", *cls.settings)
        super().setUpClass()

    def endpoint(self, url: str, **fields: Any) -> str:
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": f"{url}?{self.tenant}",
            "types": ["*"], "retry": "1h", **fields})["id"]

    def try_url(self, url: str) -> Any:
        """The status of a test request, or its error and detail."""
        result = self.api.call(
            "POST", f"/v1/endpoints/{self.endpoint(url)}/test", {})
        self.assertFalse("error" in result and "squid.corp" in str(result))
        return result.get("status_code") or (result["error"], result["detail"])

    def arrivals(self) -> list[Any]:
        return [headers for path, headers in Receiver.received
                if path.endswith(self.tenant)]

    def publish(self) -> None:
        sql(self.db, "select postrider.publish(%s, 'a.b', '{}'::jsonb)",
            self.tenant)


class StockRules(SquidCase):
    def test_http_and_https_arrive_without_the_proxys_credentials(self) -> None:
        for scheme in "http", "https":
            self.endpoint(f"{scheme}://shop.example/200")
        self.publish()
        poll(lambda: len(self.arrivals()) == 2, self.arrivals)
        for headers in self.arrivals():
            self.assertEqual(headers["host"], "shop.example")
            self.assertNotIn("proxy-authorization", headers)

    def test_oauth_tokens_are_fetched_through_it(self) -> None:
        self.endpoint("https://shop.example/200", auth={
            "type": "oauth2", "token_url": "https://shop.example/200",
            "client_id": "id", "client_secret": "secret"})
        self.publish()
        self.assertEqual(poll(self.arrivals)[0]["authorization"],
                         "Bearer granted")

    def test_a_receivers_errors_stay_its_own(self) -> None:
        for status in 403, 407, 503:
            self.assertEqual(self.try_url(f"http://shop.example/{status}"),
                             status)

    def test_what_it_cannot_reach_is_not_its_failure(self) -> None:
        closed = free_port(HOST)
        for url, detail in (
                (f"http://shop.example:{closed}/", "503 (ERR_CONNECT_FAIL)"),
                # Squid has several 50x responses for an unknown name.
                ("http://unknown.example/", "50"),
                ("https://unknown.example/", "50"),
                (f"https://shop.example:{closed}/", "403 (ERR_ACCESS_DENIED)")):
            error, text = self.try_url(url)
            self.assertEqual(error, "connect_failed", url)
            self.assertIn(f"the proxy returned {detail}", text)

    def test_the_node_warns_at_startup_and_on_reload(self) -> None:
        warning = "the proxy is responsible for SSRF protection"
        assert self.api.log
        self.assertEqual(self.api.log.read_text().count(warning), 1)
        self.api.call("POST", "/v1/config/reload")
        poll(lambda: self.api.log.read_text().count(warning) == 2)


class ManualsRules(SquidCase):
    """With a login, and shop.example as the only permitted internal host."""

    rules = LOGIN + textwrap.dedent("".join(re.findall(
        r"(?m)^    (?:acl|http_access) .*\n",
        (ROOT / "docs/security.md").read_text())))
    settings = (f"guard.allow={HOST}", f"http.no_proxy=.corp.example, {HOST}")

    def log_in_as(self, credentials: str) -> None:
        (self.folder / "login").write_text(credentials)
        self.api.call("POST", "/v1/config/reload")

    def test_a_name_with_an_internal_address_is_denied(self) -> None:
        for scheme in "http", "https":
            self.assertEqual(self.try_url(f"{scheme}://shop.example/200"), 200)
            self.assertEqual(self.try_url(f"{scheme}://inner.example/200"), (
                "connect_failed", "the proxy returned 403 (ERR_ACCESS_DENIED)"))
        self.assertEqual(len(self.arrivals()), 2)

    def test_an_address_in_no_proxy_is_reached_directly(self) -> None:
        self.assertEqual(self.try_url(f"http://{HOST}/200"), 200)
        self.assertNotIn("via", self.arrivals()[0])

    def test_a_wrong_password_uses_no_attempt(self) -> None:
        self.addCleanup(self.log_in_as, "user:right")
        self.log_in_as("user:wrong")
        for scheme in "http", "https":
            self.endpoint(f"{scheme}://shop.example/200")
        self.publish()
        log = self.folder / "access.log"
        poll(lambda: all(
            len(re.findall(f"/407 \\d+ {method} ", log.read_text())) >= 2
            for method in ("POST", "CONNECT")), log.read_text)
        self.log_in_as("user:right")
        poll(lambda: len(self.arrivals()) == 2, self.arrivals)
        self.assertEqual([each["x-postrider-attempt"]
                          for each in self.arrivals()], ["0", "0"])


if __name__ == "__main__":
    if not SQUID or os.geteuid() != 0:
        print("skipped: needs root and Squid; see deploy/packages.txt")
        sys.exit(77)
    unittest.main()
