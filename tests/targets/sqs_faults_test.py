"""Signing, batching and errors of SQS endpoints, against a scripted server."""
import hashlib
import hmac
import http.server
import json
import ssl
import threading
import time
import unittest

from broker_case import BrokerCase
from harness import TLS_CERT, TLS_KEY

AUTH = {"type": "aws", "access_key_id": "AKID", "secret_access_key": "s3cret/+",
        "session_token": "t0ken-t0ken"}


def expected_authorization(headers, body):
    names = ("content-type;host;x-amz-date;x-amz-security-token;x-amz-target")
    request = "\n".join([
        "POST", "/", "", *(f"{n}:{headers[n]}" for n in names.split(";")), "",
        names, hashlib.sha256(body).hexdigest()])
    scope = f"{headers['x-amz-date'][:8]}/eu-west-1/sqs/aws4_request"
    key = ("AWS4" + AUTH["secret_access_key"]).encode()
    for part in *scope.split("/"), "\n".join([
            "AWS4-HMAC-SHA256", headers["x-amz-date"], scope,
            hashlib.sha256(request.encode()).hexdigest()]):
        key = hmac.digest(key, part.encode(), "sha256")
    return (f"AWS4-HMAC-SHA256 Credential=AKID/{scope}, "
            f"SignedHeaders={names}, Signature={key.hex()}")


def accept(entries):
    return 200, {"Successful": [{"Id": each["Id"]} for each in entries]}


def refuse(status, code, message=""):
    return status, {"__type": f"com.amazonaws.sqs#{code}", "message": message}


def text_of(entry):
    return json.loads(entry["MessageBody"])


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        request = json.loads(body)
        self.server.requests.append(request)
        if (self.path, self.headers["Authorization"]) == (
                "/", expected_authorization(self.headers, body)):
            status, answer = self.server.script(request["Entries"])
        else:
            status, answer = refuse(403, "InvalidSignatureException")
        data = answer if isinstance(answer, bytes) else json.dumps(
            answer).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(data)))
        self.send_header("Connection", "close")
        self.end_headers()
        time.sleep(self.server.body_delay)
        self.wfile.write(data)


class SqsFaults(BrokerCase):
    settings = (*BrokerCase.settings, "api.max_body=2MiB")

    def setUp(self):
        super().setUp()
        self.server = self.serve("127.0.0.1")

    def serve(self, host):
        server = self.enterContext(
            http.server.ThreadingHTTPServer((host, 0), Handler))
        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        tls.load_cert_chain(TLS_CERT, TLS_KEY)
        server.socket.listen(64)
        server.socket = tls.wrap_socket(server.socket, server_side=True,
                                        do_handshake_on_connect=False)
        server.requests, server.script, server.body_delay = [], accept, 0
        server.queue = f"{host}:{server.server_port}/123456789012/orders"
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        self.addCleanup(server.shutdown)
        return server

    def defaults(self):
        return {"url": f"sqs://{self.server.queue}", "auth": AUTH,
                "target": {"region": "eu-west-1"}, "ordering": "none"}

    def batches(self):
        return [request["Entries"] for request in self.server.requests]

    def test_ready_messages_share_signed_requests_of_up_to_ten(self):
        self.endpoint()
        self.send_together([str(number) for number in range(45)])
        self.wait_for("succeeded", 45)
        self.assertEqual(max(map(len, self.batches())), 10)
        self.assertEqual(sum(map(len, self.batches())), 45)
        self.assertEqual(self.server.requests[0]["QueueUrl"],
                         f"https://{self.server.queue}")
        self.assertNotIn("MessageGroupId", self.batches()[0][0])

    def test_a_response_body_may_come_well_after_its_headers(self):
        self.server.body_delay = 2
        self.endpoint()
        self.send("a")
        self.wait_for("succeeded", 1)
        self.assertEqual(len(self.batches()), 1)

    def test_a_body_that_comes_too_late_is_a_timeout(self):
        self.server.body_delay = 5
        self.endpoint(timeout_seconds=2)
        self.send("a")
        self.wait_for("timeout_response")
        self.assertNotIn("malformed_response", self.errors())

    def test_size_limits(self):
        self.endpoint()
        self.send_together(["x" * 100_000] * 6)
        self.wait_for("succeeded", 6)
        self.assertEqual(max(map(len, self.batches())), 2)
        self.send("x" * 1_000_000)
        self.wait_for("succeeded", 7)
        self.send("x" * 1_048_500)
        self.wait_for("broker_rejected")
        self.assertIn("SQS allows 1 MiB", self.attempts()[-1][1])

    def test_each_entry_has_its_own_result(self):
        failures = {"invalid": ("InvalidAttributeValue", True),
                    "unlucky": ("InternalError", False),
                    "throttled": ("ThrottlingException", True)}

        def script(entries):
            _, answer = accept(e for e in entries if text_of(e) == "good")
            return 200, answer | {"Failed": [
                {"Id": each["Id"], "Code": failure[0], "Message": "why",
                 "SenderFault": failure[1]}
                for each in entries
                if (failure := failures.get(text_of(each)))]}
        self.server.script = script
        self.endpoint(retry="1h attempts=2")
        self.send_together(["good", *failures, "omitted"])
        expected = [
            ("succeeded", "", True),
            ("broker_rejected", "InvalidAttributeValue: why", True),
            ("broker_nack", "InternalError: why", False),
            ("broker_unavailable", "ThrottlingException: why", False),
            ("malformed_response",
             "the response has no result for this message", False)]
        for error, *_ in expected:
            self.wait_for(error)
        self.assertCountEqual(self.attempts(), expected)
        self.assertGreater(max(map(len, self.batches())), 1)

    def test_invalid_message_does_not_fail_its_batch(self):
        self.server.script = lambda entries: (
            refuse(400, "InvalidParameterValue", "too long")
            if "bad" in map(text_of, entries) else accept(entries))
        self.endpoint()
        self.send_together(["a", "b", "bad", "c"])
        self.wait_for("succeeded", 3)
        self.wait_for("broker_rejected")
        self.assertEqual(len(self.attempts()), 4)
        self.assertGreater(max(map(len, self.batches())), 1)

    def test_failed_requests_are_named_without_secrets(self):
        endpoint = self.endpoint()
        for answer, error, detail in (
                (refuse(400, "RequestThrottled"), "broker_unavailable",
                 "RequestThrottled"),
                (refuse(400, "InvalidSignatureException", "t0ken-t0ken"),
                 "broker_auth", "InvalidSignatureException"),
                (refuse(400, "New", "t0ken-t0ken"), "broker_unavailable",
                 "New: "),
                ((403, b"<html>"), "broker_auth", "HTTP 403"),
                ((503, b""), "broker_unavailable", "HTTP 503"),
                ((200, b"ok"), "malformed_response", "no result"),
                ((200, {"Successful": [1, {"Id": 2}], "Failed": {}}),
                 "malformed_response", "no result")):
            self.server.script = lambda _: answer
            result = self.probe(endpoint)
            self.assertEqual(result[0], error, answer)
            self.assertIn(detail, result[1])
            self.assertNotIn("t0ken", result[1])

    def test_address_outside_the_allowlist_is_blocked(self):
        trap = self.serve("127.0.0.2")
        endpoint = self.endpoint()
        self.force_url(f"sqs://{trap.queue}")
        self.assertEqual(self.probe(endpoint), ("address_blocked", "loopback"))


class SqsOwnCa(BrokerCase):
    settings = (*BrokerCase.settings, "http.ca_file=")
    serve, defaults = SqsFaults.serve, SqsFaults.defaults

    def test_it_is_trusted_for_that_endpoint_alone(self):
        self.server = self.serve("127.0.0.1")
        own = self.endpoint(ca_certificate=TLS_CERT.read_text())
        self.assertEqual(self.probe(own)[0], "succeeded")
        self.assertEqual(self.probe(self.endpoint())[0], "tls_certificate")


if __name__ == "__main__":
    unittest.main()
