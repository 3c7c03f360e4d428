"""An attempt's body and cURL command, compared with what the receiver got."""
import base64
import gzip
import json
import random
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import API_KEY, BINARY, TIMEOUT, TLS_CERT, environment, poll
from portal_case import MASK, PortalCase
from sampling import SEED

HOSTILE = "'; touch a; '\"$(touch b)`touch c` !! %s %% \\n \\ * ~ # é \u202e"


class AttemptBody(PortalCase):
    def exchange(self, endpoint, payload, **event):
        """Delivers to a new endpoint; returns the attempt and the request."""
        tenant = self.new_tenant()
        self.endpoint(tenant=tenant, **endpoint)
        self.api.call("POST", "/v1/events", {
            "tenant": tenant, "type": "a.b", "content_type": "application/json",
            "payload_base64": base64.b64encode(payload).decode()} | event)
        attempt, = poll(lambda: self.api.call(
            "GET", f"/v1/attempts?tenant={tenant}")["data"])
        return attempt, self.received[-1]

    def cli(self, *words):
        return subprocess.run(
            [BINARY, *words, "--url", f"http://127.0.0.1:{self.api.port}",
             "--token-file", API_KEY], env=environment(), check=True,
            capture_output=True, timeout=TIMEOUT)

    def check(self, endpoint, payload, **event):
        attempt, sent = self.exchange(endpoint, payload, **event)
        self.assertEqual(self.cli("attempts", "body", attempt["id"]).stdout,
                         sent.body)
        printed = self.cli("attempts", "curl", attempt["id"])
        self.assertRegex(printed.stdout, rb"\A[ -~\n]*\Z")
        self.assertIn(b"masked as ******** in: webhook-signature",
                      printed.stderr)

        def headers(request):
            return sorted(pair for pair in request.headers.items() if pair[0]
                          not in ("webhook-signature", "webhook-timestamp"))

        for shell in "bash", "dash":
            with tempfile.TemporaryDirectory() as folder:
                subprocess.run(
                    [shell], input=printed.stdout, cwd=folder, check=True,
                    env={"PATH": "/usr/bin:/bin", "CURL_CA_BUNDLE": TLS_CERT},
                    capture_output=True, timeout=TIMEOUT)
                self.assertEqual(list(Path(folder).iterdir()), [])
            again = self.received[-1]
            self.assertIsNot(again, sent)
            self.assertEqual((again.path, again.body), (sent.path, sent.body))
            self.assertEqual(
                sorted((name.lower(), text) for name, text in headers(again)),
                sorted((name.lower(), text) for name, text in headers(sent)))
            self.assertEqual(again.headers["webhook-signature"], MASK)

    def test_hostile_urls_headers_and_bodies(self):
        text = HOSTILE.encode("ascii", "ignore").decode().strip()
        endpoint = {
            "url": self.origin + "/a/../'$(touch$IFS'b')';c!*?d=~&e=%27",
            "headers": {"X-Text": text, "X-Empty": "", "X-Tab": f"a\t{text}",
                        "X-'`$": "@/etc/hostname"}}
        noise = random.Random(SEED).randbytes(200_000)
        for payload in (HOSTILE.encode() + b"\n\n", b"", b"-v", b"@file",
                        bytes(range(256)) + b"\x001", noise):
            with self.subTest(payload[:20], seed=SEED):
                self.check(endpoint, payload, content_type="text/plain")

    def test_formats_and_templates(self):
        payload = json.dumps({"note": HOSTILE}).encode()
        template = {"template": {"body": {"text": "${payload.note}"}}}
        for endpoint in ({"format": "envelope"}, {"format": "standard"},
                         {"format": "cloudevents"},
                         {"format": "cloudevents-binary"}, template):
            with self.subTest(endpoint):
                self.check(endpoint, payload, id="order-7")
        for endpoint in {}, template:
            self.check(endpoint, gzip.compress(payload),
                       headers={"Content-Encoding": "gzip"})

    def test_a_batch_is_explained_and_its_secrets_are_masked(self):
        attempt, sent = self.exchange(
            {"batch": {}, "headers": {"X-Api-Key": "first-secret"},
             "auth": {"type": "bearer", "token": "second-secret"}},
            b"{}", headers={"X-Session": "third-secret"})
        path = f"/v1/attempts/{attempt['id']}/request/body"
        shown = self.api.call("GET", path)
        self.assertEqual(shown["body"],
                         sent.body.decode().replace("third-secret", MASK))
        self.assertNotIn("-secret", json.dumps(shown))
        self.assertRegex(" ".join(shown["notes"]),
                         "X-Api-Key, part of the body.*Only this delivery's")
        found = self.api.call(
            "GET", f"/v1/search?q={sent.headers['webhook-id']}")
        self.assertIn("any item", found["hint"])
        self.api.call("DELETE", f"/v1/events/{attempt['event']}/payload")
        self.assertEqual(self.api.request("GET", path).status, 410)


if __name__ == "__main__":
    unittest.main()
