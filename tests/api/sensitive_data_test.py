"""Stored responses keep no erased payload and no echoed secret."""
import html
import http.server
import json
import threading
import unittest
from urllib.parse import quote

from harness import poll, sql
from node_case import NodeCase

SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"


class Echo(http.server.BaseHTTPRequestHandler):
    """Fails a request, and quotes it as web frameworks do."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        custom = {name: value for name, value in self.headers.items()
                  if name.lower().startswith(("auth", "cookie", "x-my"))}
        values = " ".join(custom.values())
        cookies = [pair.partition("=")[2]
                   for pair in self.headers.get("Cookie", "").split("; ")]
        echo = "\n".join([
            values, json.dumps(custom).replace("/", "\\/"),
            quote(values, safe=""), html.escape(values), *cookies,
            f"SECRET = {SECRET}", body]).encode()
        self.send_response_only(503)
        self.send_header("Content-Length", str(len(echo)))
        self.end_headers()
        self.wfile.write(echo)


class SensitiveData(NodeCase):
    def publish(self, **fields):
        return self.api.call("POST", "/v1/events", {
            "tenant": self.tenant, "type": "a.b", "payload": {}} | fields)["id"]

    def echoing_endpoint(self, **fields):
        server = self.enterContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), Echo))
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        self.addCleanup(server.shutdown)
        self.addCleanup(self.api.call, "DELETE",
                        f"/v1/tenants/{self.tenant}?endpoints=delete")
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "types": ["*"], "secret": SECRET,
            "url": f"http://127.0.0.1:{server.server_port}/"} | fields)["id"]

    def responses(self, count):
        def read():
            return [row["response"]["body_excerpt"] for row in self.api.call(
                "GET", f"/v1/attempts?tenant={self.tenant}")["data"]]

        poll(lambda: len(read()) >= count)
        return read()

    def test_a_repeated_read_of_a_payload_ends_with_its_erasure(self):
        event = self.publish(payload={"email": "ada@example.com"})
        reads = {"preview": {"template": {"body": "${payload}"}},
                 "match": {"filter": {"payload": {"email": ["ada"]}}}}

        def statuses():
            return [self.api.request("POST", f"/v1/events/{event}/{route}",
                                     body, idempotency_key=route).status
                    for route, body in reads.items()]

        self.assertEqual(statuses(), [200, 200])
        self.assertEqual(sql(self.db, "select from postrider.kept_answer"), [])
        self.api.call("DELETE", f"/v1/events/{event}/payload")
        self.assertEqual(statuses(), [410, 410])

    def test_echoed_secrets_are_masked_in_attempts_and_test_sends(self):
        endpoint = self.echoing_endpoint(headers={
            "X-My-Key": "MARK pass phrase", "X-My-Stage": "production",
            "X-My-Shop": "MARK-0123456789abcdef"})
        headers = {"Authorization": "Bearer a/b+c&MARK==",
                   "Cookie": "lang=en; id=MARK-1234", "X-My-Order": "17"}
        self.publish(headers=headers)
        test = self.api.call("POST", f"/v1/endpoints/{endpoint}/test",
                             {"headers": headers})
        for text in *self.responses(1), test["response"]["body_excerpt"]:
            self.assertNotIn("MARK", text)
            self.assertIn("SECRET = ********\n", text)
            self.assertRegex(text, r'(?i)"x-my-stage": "production"')
            self.assertRegex(text, r'(?i)"x-my-order": "17"')

    def test_a_batch_masks_the_secrets_of_all_its_events(self):
        self.echoing_endpoint(
            format="cloudevents",
            batch={"max_events": 2, "max_wait_ms": 10_000})
        self.api.call("POST", "/v1/events/batch", [
            {"tenant": self.tenant, "type": "a.b", "payload": {"n": n},
             "headers": {"ce-token": f"MARK-{n}"}} for n in range(2)])
        for text in self.responses(2):
            self.assertNotIn("MARK", text)
            self.assertEqual(text.count('"token":"********"'), 2, text)


if __name__ == "__main__":
    unittest.main()
