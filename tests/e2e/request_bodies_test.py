"""Authentication before the body, and the limit on buffered bytes."""
import http.client
import json
import socket
import ssl
import subprocess
import unittest

import harness

KEY = harness.API_KEY.read_text().strip()
LARGEST = 4 << 20
EXPECT = "Expect: 100-continue"
CHUNKED = "Transfer-Encoding: chunked"


def event(size: int, tenant: str = "a") -> bytes:
    body = {"tenant": tenant, "type": "order.paid", "payload": {}}
    return json.dumps(body).encode().rjust(size)


def status_of(connection: socket.socket) -> int:
    """Reads one response, which may be 100 Continue."""
    with connection.makefile("rb") as stream:
        status = int(stream.readline().split()[1])
        headers = http.client.parse_headers(stream)
        stream.read(int(headers.get("Content-Length", 0)))
        return status


class PlainBodies(unittest.TestCase):
    tls: ssl.SSLContext | None = None
    settings: tuple[str, ...] = ()

    @classmethod
    def setUpClass(cls):
        db = cls.enterClassContext(harness.migrated_database())
        cls.api, cls.admin = cls.enterClassContext(harness.node(
            db, "node.role=api", "api.max_buffered_bytes=16MiB",
            "api.body_timeout=5m", *cls.settings))

    def connect(self, source="127.0.0.1"):
        connection = socket.create_connection(
            ("127.0.0.1", self.api.port), harness.TIMEOUT, (source, 0))
        if self.tls:
            connection = self.tls.wrap_socket(connection,
                                              server_hostname="127.0.0.1")
        return self.enterContext(connection)

    def send_head(self, *headers, route="POST /v1/events", key=KEY, on=None):
        connection = on or self.connect()
        connection.sendall("\r\n".join([
            f"{route} HTTP/1.1", "Host: h", f"Authorization: Bearer {key}",
            *headers, "", ""]).encode())
        return connection

    def call(self, route, body=b"", key=KEY, on=None):
        """Sends the whole body, chunked if it is a list, before reading."""
        client = http.client.HTTPConnection("h")
        client.sock = on or self.connect()
        client.request(*route.split(), body, {"Authorization": f"Bearer {key}"})
        with client.getresponse() as got:
            return harness.Response(got.status, got.headers, got.read())

    def create_key(self, tenant, scope="ingest"):
        self.call(f"PUT /v1/tenants/{tenant}", "{}")
        return self.call("POST /v1/api-keys", json.dumps(
            {"name": "test", "scopes": [scope], "tenant": tenant})).json()

    def stall(self, key):
        """Returns an admitted upload of the largest size, with no body yet."""
        def admitted():
            upload = self.send_head(f"Content-Length: {LARGEST}", EXPECT,
                                    key=key)
            return upload if status_of(upload) == 100 else upload.close()
        return harness.poll(admitted)

    def test_responds_before_the_body_is_sent(self):
        length = f"Content-Length: {LARGEST}"
        for route, key, status in [
                ("POST /v1/events", "wrong", 401),
                ("POST /v1/events", "pr_" + "0" * 48, 401),
                ("POST /api/v1/app/a/msg", "wrong", 401),
                ("POST /nowhere", "wrong", 401),
                ("POST /nowhere", KEY, 404),
                ("POST /v1/events", self.create_key("a", "read")["key"], 403),
                ("POST /openapi.json", "", 405),
                ("GET /openapi.json", "", 200)]:
            for headers in [length], [length, EXPECT], [CHUNKED]:
                with self.subTest(route=route, headers=headers):
                    sent = self.send_head(*headers, route=route, key=key)
                    self.assertEqual(status_of(sent), status)
        with socket.create_connection(("127.0.0.1", self.admin.port),
                                      harness.TIMEOUT) as admin:
            self.send_head(length, route="POST /metrics", on=admin)
            self.assertEqual(status_of(admin), 405)

    def test_a_refused_body_is_never_read_as_a_request(self):
        hidden = b"GET /openapi.json HTTP/1.1\r\nHost: h\r\n\r\n"
        length = f"Content-Length: {len(hidden)}"
        kept = self.send_head(length, key="wrong")
        self.assertEqual(status_of(kept), 401)
        kept.sendall(hidden)
        self.assertEqual(self.call("GET /nowhere", on=kept).status, 404)
        for headers in [length, EXPECT], [CHUNKED]:
            closed = self.send_head(*headers, key="wrong")
            self.assertEqual(status_of(closed), 401)
            closed.sendall(hidden)
            self.assertEqual(closed.recv(1), b"")

    def test_real_clients_see_the_401(self):
        body = event(LARGEST)
        for form in body, [body]:
            self.assertEqual(
                self.call("POST /v1/events", form, "wrong").status, 401)
        scheme = "https" if self.tls else "http"
        url = f"{scheme}://127.0.0.1:{self.api.port}/v1/events"
        for headers in [EXPECT], ["Expect:"], ["Expect:", CHUNKED]:
            output = subprocess.check_output(
                ["curl", "-sS", "--noproxy", "*", "--cacert", harness.TLS_CERT,
                 "--data-binary", "@-", *(f"-H{one}" for one in headers), url],
                input=body, timeout=harness.TIMEOUT)
            self.assertEqual(json.loads(output)["status"], 401)

    def test_a_slow_tenant_uses_up_only_its_share(self):
        first, second, other = (self.create_key(name)["key"] for name in "aab")
        finished, abandoned = self.stall(first), self.stall(first)
        for body in event(500_000), [event(500_000)]:
            refused = self.call("POST /v1/events", body, second,
                                self.connect("127.0.0.2"))
            self.assertEqual((refused.status, refused.headers["Retry-After"],
                              refused.json()["code"]), (503, "1", "overloaded"))
        for body, key in [(event(50_000), first), (event(500_000, "b"), other),
                          ([event(500_000, "b")], other)]:
            self.assertEqual(self.call("POST /v1/events", body, key).status,
                             201)
        # A finished upload and an abandoned one both return their bytes.
        finished.sendall(event(LARGEST))
        self.assertEqual(status_of(finished), 201)
        abandoned.close()
        self.stall(first)
        self.stall(first)

    def test_hosts_that_share_a_key_have_separate_shares(self):
        self.call("PUT /v1/tenants/a", "{}")
        self.stall(KEY)
        self.stall(KEY)
        for source, status in ("127.0.0.1", 503), ("127.0.0.2", 201):
            self.assertEqual(self.call("POST /v1/events", event(500_000),
                                       on=self.connect(source)).status, status)

    def test_a_key_revoked_during_the_upload_is_refused(self):
        key = self.create_key("a")
        upload = self.stall(key["key"])
        self.call(f"DELETE /v1/api-keys/{key['id']}")
        upload.sendall(event(LARGEST))
        self.assertEqual(status_of(upload), 401)

    def test_pipelined_responses_outgrow_the_socket_buffers(self):
        document = self.call("GET /openapi.json").body
        connection = self.connect()
        connection.sendall(b"GET /openapi.json HTTP/1.1\r\nHost: h\r\n\r\n" * 80
                           + b"GET /openapi.json HTTP/1.0\r\n\r\n")
        with connection.makefile("rb") as stream:
            self.assertEqual(stream.read().count(document), 81)


class TlsBodies(PlainBodies):
    tls = ssl.create_default_context(cafile=harness.TLS_CERT)
    settings = (f"api.tls_certificate_file={harness.TLS_CERT}",
                f"api.tls_key_file={harness.TLS_KEY}")


class BufferSetting(unittest.TestCase):
    def test_only_an_explicit_limit_can_be_too_small(self):
        command = [harness.BINARY, "check-config", "--embedded",
                   "--set=api.max_body=64MiB"]
        for more, code, message in [
                ([], 0, "is valid"),
                (["--set=api.max_buffered_bytes=64MiB"], 3, "at least 512MiB")]:
            result = subprocess.run(command + more, env=harness.environment(),
                                    capture_output=True, text=True)
            self.assertEqual(result.returncode, code)
            self.assertIn(message, result.stderr)


if __name__ == "__main__":
    unittest.main()
