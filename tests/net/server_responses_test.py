"""A node against the responses of real receivers and OAuth 2 servers."""
import gzip
import http.server
import json
import threading
import unittest
import uuid
import zlib

import harness

SECRET = "very-secret-value"


def response(status, body=b"", *headers):
    head = (f"HTTP/1.1 {status} X", *headers, "Connection: close",
            f"Content-Length: {len(body)}", "", "")
    return "\r\n".join(head).encode() + body


def token(**fields):
    return json.dumps({"access_token": "t+k="} | fields).encode()


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        reply, requests = self.server.routes[self.path]
        requests.append(self.headers)
        self.wfile.write(reply)


class ServerResponses(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        cls.server.routes = {}
        threading.Thread(target=cls.server.serve_forever).start()
        cls.addClassCleanup(cls.server.shutdown)
        db = cls.enterClassContext(harness.migrated_database())
        cls.api, _ = cls.enterClassContext(
            harness.node(db, "http.user_agent=shop/1"))
        cls.api.call("PUT", "/v1/tenants/acme")

    def serve(self, reply):
        """Returns a URL and the headers of the requests it has received."""
        path, requests = f"/{uuid.uuid4()}", []
        self.server.routes[path] = reply, requests
        return f"http://127.0.0.1:{self.server.server_port}{path}", requests

    def create(self, url, **fields):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": "acme", "url": url, "types": [uuid.uuid4().hex],
            "retry": "1h", **fields})

    def with_oauth(self, reply):
        token_url, token_requests = self.serve(reply)
        url, requests = self.serve(response(200))
        return self.create(url, auth={
            "type": "oauth2", "token_url": token_url, "client_id": "us",
            "client_secret": SECRET}), token_requests, requests

    def sample(self, endpoint):
        return self.api.call("POST", f"/v1/endpoints/{endpoint['id']}/test")

    def attempt(self, endpoint, **event):
        self.api.call("POST", "/v1/events", {
            "tenant": "acme", "type": endpoint["types"][0], "payload": 1,
            **event})
        return harness.poll(lambda: self.api.call(
            "GET", f"/v1/attempts?endpoint={endpoint['id']}")["data"])[0]

    def test_accept_is_sent_unless_the_user_sets_it(self):
        url, requests = self.serve(response(200))
        self.attempt(self.create(url))
        self.attempt(self.create(url, headers={"ACCEPT": "a/b"}))
        self.attempt(self.create(url), headers={"Accept": "c/d"})
        self.assertEqual([one.get_all("Accept") for one in requests],
                         [["*/*"], ["a/b"], ["c/d"]])

    def test_a_sample_presents_a_certificate_saved_on_windows(self):
        pem = {name: "\ufeff" + path.read_text().replace("\n", "\r\n")
               for name, path in (("certificate", harness.TLS_CERT),
                                  ("key", harness.TLS_KEY))}
        with harness.receiver({}) as (url, received):
            self.sample(self.create(url, client_certificate=pem))
        self.assertEqual([one.has_certificate for one in received], [True])

    def test_token_responses_are_used_and_cached(self):
        for reply in (
                response(200, token()), response(201, token()),
                response(200, token(token_type="BEARER", expires_in=3599.5)),
                response(200, token(token_type="BearerToken", expires_in=0)),
                response(200, token(token_type=None, expires_in="3599")),
                response(200, token(id_token="x" * 40_000)),
                response(200, b"\xef\xbb\xbf" + token()),
                response(200, b"scope=&access_token=t%2Bk%3D&expires_in=999\n"),
                response(200, gzip.compress(token()), "Content-Encoding: gzip"),
                response(200, token(), "Set-Cookie: a=\x01"),
                b"HTTP/1.0 200 OK\n\n" + token(),
                b"HTTP/1.1 200\r\nTransfer-Encoding: chunked\r\n\r\n"
                b"%x\r\n%s\r\n0\r\n\r\n" % (len(token()), token())):
            with self.subTest(reply[:150]):
                endpoint, token_requests, requests = self.with_oauth(reply)
                self.sample(endpoint)
                self.sample(endpoint)
                self.assertEqual([one["Authorization"] for one in requests],
                                 ["Bearer t+k="] * 2)
                self.assertEqual([one["User-Agent"] for one in token_requests],
                                 ["shop/1"])

    def test_a_large_token(self):
        endpoint, _, requests = self.with_oauth(
            response(200, token(access_token="x" * 30_000)))
        self.sample(endpoint)
        self.assertEqual(requests[0]["Authorization"], "Bearer " + "x" * 30_000)

    def test_a_quoted_lifetime_expires(self):
        endpoint, token_requests, _ = self.with_oauth(
            response(200, token(expires_in="0.5")))
        self.sample(endpoint)
        self.sample(endpoint)
        self.assertEqual(len(token_requests), 2)

    def test_token_errors_reach_the_attempt_log_without_secrets(self):
        for status, body, detail in (
                (400, json.dumps({"error": "invalid_scope",
                                  "error_description": SECRET}),
                 "400 (invalid_scope)"),
                (200, '{"ok":false,"error":"bad_id"}', "200 (bad_id)"),
                (200, "error=bad_id", "200 (bad_id)"),
                (401, f"error=bad-{SECRET}", "returned 401"),
                (200, "<html>Sign in", "HTML"),
                (200, "access_token=" + "x" * 70_000, "larger than 64 KiB")):
            with self.subTest(detail):
                endpoint, _, requests = self.with_oauth(
                    response(status, body.encode()))
                for result in (self.attempt(endpoint), self.sample(endpoint)):
                    self.assertEqual(result["error"], "token_failure")
                    self.assertIn(detail, result["detail"])
                    self.assertNotIn(SECRET, json.dumps(result))
                self.assertEqual(requests, [])

    def test_error_bodies_are_readable_and_redacted(self):
        text = f"Ungültig: {SECRET} €"
        body = text.encode()
        for reply in (
                response(400, gzip.compress(body), "Content-Encoding: GZIP"),
                response(400, zlib.compress(body), "Content-Encoding: deflate"),
                response(400, zlib.compress(body, wbits=-15),
                         "Content-Encoding: deflate"),
                response(400, body, "Content-Encoding: UTF-8"),
                response(400, text.encode("utf-16")),
                *(response(400, text.encode(encoding),
                           "Content-Type: text/html;", "\tcharset=ISO-8859-1")
                  for encoding in ("cp1252", "utf-8")),
                response(400, body, f"Content-Length: {len(body)}"),
                response(400, body, "X Powered By : PHP"),
                b"HTTP/1.1 100 Continue\r\n\r\n\r\n" + response(400, body),
                b"HTTP/1.0 400\n\n" + body):
            with self.subTest(reply):
                endpoint = self.create(self.serve(reply)[0],
                                       auth={"type": "bearer", "token": SECRET})
                for result in (self.attempt(endpoint), self.sample(endpoint)):
                    self.assertEqual(result["status_code"], 400)
                    self.assertEqual(result["response"]["body_excerpt"],
                                     "Ungültig: ******** €")

    def test_decompression_is_bounded_or_explained(self):
        for coding, body, excerpt in (
                ("gzip", gzip.compress(b"x" * 10**7), "x" * 4096),
                ("br", b"\x8b\x00\x80no\x03",
                 "[cannot decode Content-Encoding: br]")):
            url, _ = self.serve(
                response(500, body, f"Content-Encoding: {coding}"))
            result = self.sample(self.create(url))
            self.assertEqual(result["response"]["body_excerpt"], excerpt)

    def test_retry_after_counts_behind_an_invalid_header(self):
        endpoint = self.create(self.serve(
            response(429, b"", "no colon", "Retry-After: 600.5"))[0])
        self.attempt(endpoint)
        harness.poll(lambda: "not_before" in self.api.call(
            "GET", f"/v1/endpoints/{endpoint['id']}/health"))


if __name__ == "__main__":
    unittest.main()
