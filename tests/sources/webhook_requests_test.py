"""What `POST /in/{id}` accepts, stores, forwards and rejects."""
import base64
import hmac
import json
import re
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

import harness
from harness import poll, sql
from runtime_case import table
from webhook_case import (SECRET, SharedWebhookCase, WebhookCase, github,
                          hex_mac, post, stripe)

FORM = {"Content-Type": "application/x-www-form-urlencoded"}


class Requests(SharedWebhookCase):
    def test_forwards_the_exact_body_and_only_listed_headers(self):
        self.put("gh", forward_headers=["X-Region", "x-github-event"])
        bodies = [(b'{ "a" :\t1.0e0 }\r\n', "application/json; charset=utf-8"),
                  (b"payload=%7B%7d+x", FORM["Content-Type"]),
                  (b"\xff\xfe\x00{", "application/json"),
                  (b"x" * 200_000, "text/plain"), (b"", "text/plain")]
        for body, kind in bodies:
            response = self.post("gh", body, github(body) | {
                "Content-Type": kind, "X-Region": "eu", "X-Other": "1",
                "Authorization": "Basic eDp5", "Accept": "text/html"})
            self.assertEqual(response.status, 200, response.body)
        chunks = [b'{"in":', b'"chunks"}']
        self.post("gh", iter(chunks), github(b"".join(chunks)))
        got = self.delivered(6)
        self.assertEqual([(one.body, one.headers["Content-Type"])
                          for one in got],
                         [*bodies, (b"".join(chunks), "application/json")])
        headers = got[0].headers
        self.assertEqual(headers.get_all("X-GitHub-Event"), ["push"])
        self.assertEqual(headers["X-Region"], "eu")
        self.assertIn("X-GitHub-Delivery", headers)
        for name in "X-Other", "Authorization", "X-Hub-Signature-256":
            self.assertNotIn(name, headers)

    def test_deduplicates_on_the_id_of_each_source(self):
        self.put("one", "stripe")
        self.put("two", "stripe")
        self.node.api.call("POST", "/v1/events", {
            "tenant": self.tenant, "type": "own", "payload": 1, "id": "evt_1"})

        def send(name, pending):
            body = json.dumps({"data": {"id": "in_1"}, "id": "evt_1",
                               "type": "invoice.paid",
                               "pending_webhooks": pending}).encode()
            return self.post(name, body, stripe(body)).json()

        with ThreadPoolExecutor(8) as pool:
            answers = list(pool.map(send, ["one"] * 8, range(8)))
        self.assertEqual(len({each["id"] for each in answers}), 1)
        self.assertEqual(sum(each["duplicate"] for each in answers), 7)
        self.assertFalse(send("two", 0)["duplicate"])
        self.assertEqual(self.types(), ["own", "invoice.paid", "invoice.paid"])

    def test_accepts_any_type_and_id(self):
        self.put("gh")
        self.put("prefixed", type_prefix="git.hub")
        cases = {"orders/create": "orders.create", "a-b c": "a_b_c",
                 "..a..b.": "a.b", "": "webhook", "é": "_",
                 "x" * 300: "x" * 255}
        for number, name in enumerate(cases):
            headers = github(b"{}", event=name,
                             delivery=f"é {'i' * 300}{number}")
            self.assertEqual(
                [self.post("gh", b"{}", headers).json()["duplicate"]
                 for _ in range(2)], [False, True])
        self.assertEqual(self.status_with("prefixed"), 200)
        without_id = github(b"{}") | {"X-GitHub-Delivery": ""}
        for _ in range(2):
            self.post("gh", b"{}", without_id)
        self.assertEqual(self.types(),
                         [*cases.values(), "git.hub.push", "push", "push"])

    def test_gitlab_tokens(self):
        key = b"k" * 32
        self.put("token", "gitlab", secret=SECRET + "\n")
        self.put("signed", "gitlab",
                 secret="whsec_" + base64.b64encode(key).decode())
        headers = {"X-Gitlab-Event": "Merge Request Hook",
                   "X-Gitlab-Event-UUID": "shared", "X-Gitlab-Token": SECRET}
        for body, duplicate in (b"1", False), (b"2", False), (b"2", True):
            answer = self.post("token", body, headers).json()
            self.assertEqual(answer["duplicate"], duplicate)
        self.assertEqual(self.post("token", b"3", headers | {
            "X-Gitlab-Token": SECRET[:-1]}).status, 401)
        now = int(time.time())
        mac = hmac.digest(key, f"id1.{now}.4".encode(), "sha256")
        headers |= {"webhook-id": "id1", "webhook-timestamp": str(now),
                    "webhook-signature": "v1," + base64.b64encode(mac).decode()}
        self.assertEqual(self.post("signed", b"5", headers).status, 401)
        self.assertEqual(self.post("signed", b"4", headers).status, 200)
        self.assertEqual(self.types(), ["merge_request_hook"] * 3)
        for one in self.delivered(3):
            self.assertNotIn(SECRET, str(one.headers))

    def test_spaces_around_a_signatures_label(self):
        self.put("plain", "hmac")
        self.put("tagged", "hmac", signature_prefix="v1=")
        self.put("described", "hmac", signature="github")
        self.put("gh")
        for name, field, label in (
                ("plain", "X-Signature", "sha256= "),
                ("plain", "X-Signature", "SHA256 =\t"),
                ("tagged", "X-Signature", "v1= "),
                ("described", "X-Hub-Signature-256", "sha256= "),
                ("gh", "X-Hub-Signature-256", "sha256= ")):
            self.assertEqual(
                [self.post(name, body, {field: label + hex_mac(b"1")}).status
                 for body in (b"1", b"2")], [200, 401], (name, label))

    def test_basic_authentication(self):
        def status(login, scheme="Basic"):
            return self.post("mail", b'{"RecordType": "Bounce"}', {
                "Authorization":
                f"{scheme} {base64.b64encode(login.encode()).decode()}"}).status

        self.put("mail", "basic", secret="ann:pä:ss\n", type_field="RecordType")
        challenge = self.post("mail", b"{}", {})
        self.assertEqual(challenge.status, 401)
        self.assertRegex(challenge.headers["WWW-Authenticate"], "^Basic realm=")
        self.assertEqual(
            [status("ann:pä:ss"), status("ann:pä:ss", "basic "),
             status("ann:pä:ss", "Bearer"), status("ann:pä"), status("")],
            [200, 200, 401, 401, 401])
        self.put("mail", "basic", secret="ann:new", type_field="RecordType")
        self.assertEqual([status("ann:new"), status("ann:pä:ss")], [200, 200])
        self.assertEqual(self.types(), ["Bounce"] * 4)
        self.assertNotIn("Authorization", self.delivered(1)[0].headers)

    def test_fixed_tokens(self):
        token = "a+b/c="
        self.put("bearer", "token", secret=token)
        self.put("named", "token", secret=token, signature_header="X-Key")
        self.put("url", "token", secret=token, token_parameter="?key=")
        for name, query, headers, status in (
                ("bearer", "", {"Authorization": token}, 200),
                ("bearer", "", {"Authorization": f"bearer {token}"}, 200),
                ("bearer", "", {"Authorization": f"Token {token}"}, 200),
                ("bearer", "", {"Authorization": f"Basic {token}"}, 401),
                ("bearer", "", {"Authorization": "Bearer "}, 401),
                ("bearer", f"?key={token}", {}, 401),
                ("named", "", {"X-Key": token}, 200),
                ("named", "", {"X-Key": token[:-1]}, 401),
                ("named", "", {"Authorization": token}, 401),
                ("url", f"?a=1&key={token}", {}, 200),
                ("url", "?key=a%2Bb%2Fc%3D", {}, 200),
                ("url", "?key=", {"Authorization": token}, 401)):
            self.assertEqual(post(
                self.node.api.port, f"/in/{self.id_of(name)}{query}", b"{}",
                headers).status, status, (name, query, headers))
        self.assertNotIn(token, self.node.log.read_text() + "".join(
            str(one.headers) for one in self.delivered(6)))

    def test_settings_that_would_expose_or_ignore_credentials(self):
        for fields, error in (
                ({"provider": "basic"}, "USER:PASSWORD"),
                ({"signature_header": "X-Key", "forward_headers": ["x-key"]},
                 "never forwarded"),
                ({"signature_header": "X-Key", "id_header": "x-key"},
                 "must not be a credential"),
                ({"token_parameter": "key=TOKEN"}, "only the parameter's name"),
                ({"signature_header": "X-Key", "token_parameter": "key"},
                 "cannot be combined"),
                ({"provider": "github", "signature_header": "X-Key"},
                 "hmac or token")):
            self.assertIn(error, self.node.api.request(
                "PUT", f"/v1/sources/{self.id_of('bad')}",
                {"tenant": self.tenant, "provider": "token",
                 "secret": "plain"} | fields).body.decode())

    def test_configurable_hmac(self):
        body = b'{"event":{"name":"meeting.started"},"id":17}'
        self.put("plain", "hmac")
        for mac in hex_mac(body).upper(), "sha256=" + hex_mac(body):
            self.assertEqual(
                self.post("plain", body, {"X-Signature": mac}).status, 200)
        self.put("full", "hmac", algorithm="sha512", signature_header="X-Sig",
                 signature_prefix="v0=", timestamp_header="X-Time",
                 signed_content="v0:{timestamp}:{body}", tolerance_seconds=60,
                 id_field="id", type_field="event.name")

        def send(age):
            sent = str(int((time.time() - age) * 1000))
            mac = hmac.digest(SECRET.encode(), f"v0:{sent}:".encode() + body,
                              "sha512")
            return self.post("full", body, {
                "X-Time": sent,
                "X-Sig": "v0=00, v0=" + base64.b64encode(mac).decode()})

        self.assertEqual([send(age).status for age in (0, 30, 90, -90)],
                         [200, 200, 401, 401])
        self.assertEqual(self.types(),
                         ["webhook", "webhook", "meeting.started"])

    def test_records_rejections_and_stores_no_event(self):
        self.put("s", "stripe", max_body_bytes=100)
        body = b'{"id":"evt_1"}'
        big = b" " * 100_000
        for sent, headers, status in (
                (body, {}, 401), (body + b" ", stripe(body), 401),
                (body, {"Stripe-Signature": "t=,v1=,,="}, 401),
                (body, stripe(body, 310), 401), (body, stripe(body, -310), 401),
                (big[:101], stripe(big[:101]), 413), (big, stripe(big), 413),
                (iter([big]), stripe(big), 413)):
            self.assertEqual(self.post("s", sent, headers).status, status)
        self.assertEqual(self.rejections("s"), {
            "missing_signature": 1, "bad_signature": 2, "stale_timestamp": 2,
            "too_large": 3})
        own = f"/in/{self.id_of('s')}"
        for path in "/in/nobody", "/in/", own + "/x", "/in/%00":
            self.assertEqual(post(self.node.api.port, path, b"", {}).status,
                             404)
        self.assertEqual(
            post(self.node.api.port, own, None, {}, "GET").status, 405)
        self.assertEqual(self.types(), [])
        # No other test of this class sends too much.
        self.assertIn('postrider_incoming_rejected_total{reason="too_large"} 3',
                      self.node.admin.request("GET", "/metrics").body.decode())

    def test_keeps_twenty_rows_of_each_reason(self):
        self.put("gh")
        self.post("gh", b"{}", {})
        for _ in range(25):
            self.status_with("gh", "wrong")
            counts = self.rejections("gh")
        self.assertEqual(counts, {"missing_signature": 1, "bad_signature": 20})

    def test_bad_requests_use_neither_the_rate_nor_the_database(self):
        self.put("gh", rate=0.01)

        def queries():
            page = self.node.admin.request("GET", "/metrics").body.decode()
            return sum(map(float, re.findall(
                r'\npostrider_storage_query_duration_seconds_count'
                r'{query="read"} (\S+)', page)))

        before, began = queries(), time.monotonic()
        for number in range(150):
            self.assertEqual(self.status_with("gh", "wrong"), 401)
            self.assertEqual(self.status_with(f"unknown{number}"), 404)
        used = queries() - before
        self.assertTrue(0 < used <= 6 * (time.monotonic() - began) + 3, used)
        self.assertEqual(self.status_with("gh"), 200)
        limited = self.post("gh", b"{}", github(b"{}"))
        self.assertEqual(limited.status, 429)
        self.assertGreater(int(limited.headers["Retry-After"]), 50)
        self.assertTrue(poll(lambda: self.rejections("gh") == {
            "bad_signature": 150, "rate_limited": 1}))

    def test_applies_the_schema_and_the_quota(self):
        self.put("gh")
        self.node.api.call("PUT", "/v1/event-types/checked", {
            "schema": {"required": ["ref"]}, "validate": "reject"})

        def status(body):
            return self.post("gh", body, github(body, event="checked")).status

        self.assertEqual(status(b"{}"), 422)
        self.node.api.call("PATCH", f"/v1/tenants/{self.tenant}",
                           {"daily_bytes": 1})
        poll(lambda: status(b'{"ref":1}') == 429)
        self.assertEqual(self.rejections("gh"),
                         {"schema_mismatch": 1, "tenant_quota": 1})

    def test_a_401_names_the_usual_cause(self):
        self.put("adyen", "adyen", secret="ab" * 32)
        self.put("square", "square", public_url="https://hidden.example/in")
        for name, header, hint in (
                ("adyen", "Other", "generate an HMAC key"),
                ("adyen", "HmacSignature", "hexadecimal"),
                ("square", "X-Square-HmacSha256-Signature", "public_url")):
            with self.subTest(hint):
                response = self.post(name, b"{}", {header: "A" * 43 + "="})
                self.assertEqual(response.status, 401)
                self.assertIn(hint, response.json()["detail"])
                self.assertNotIn(b"hidden", response.body)
                self.assertIn(hint, str(self.node.api.call(
                    "GET", f"/v1/sources/{self.id_of(name)}/rejections")))


class OwnNode(WebhookCase):
    """Tests that change the configuration or the database."""

    def setUp(self):
        super().setUp()
        self.node = self.start(self.endpoint("*"))

    def test_a_limit_above_the_cap_gets_a_warning(self):
        self.assertNotIn("warnings", self.put("gh", max_body_bytes=25 << 20))
        saved = self.put("gh", max_body_bytes=26 << 20)
        self.assertIn("incoming.max_body", saved["warnings"][0]["detail"])
        self.node.api.call("PUT", "/v1/sources/gh", saved)
        report = self.node.reload("incoming.max_body = '1MiB'\n" + table(
            "source", name="in", tenant="acme", provider="github",
            secret=SECRET, max_body_bytes=2 << 20))
        # It would change the exit code of `check-config --strict`.
        self.assertNotIn("max_body", str(report["warnings"]))

    def test_answers_503_without_the_database(self):
        self.put("gh")
        self.assertEqual(self.status_with("gh"), 200)
        name = self.db.rpartition("=")[2]
        sql(harness.CLUSTER, f"alter database {name} allow_connections false")
        sql(harness.CLUSTER, "select pg_terminate_backend(pid, 5000) "
            "from pg_stat_activity where datname = %s", name)
        headers = github(b"{}")
        response = self.post("gh", b"{}", headers)
        self.assertEqual((response.status, response.headers["Retry-After"]),
                         (503, "1"))
        sql(harness.CLUSTER, f"alter database {name} allow_connections true")
        self.assertTrue(poll(
            lambda: self.post("gh", b"{}", headers).status == 200))
        self.assertEqual(self.types(), ["push", "push"])


if __name__ == "__main__":
    unittest.main()
