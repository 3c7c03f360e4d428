"""Described signatures and imported secrets, on endpoints and sources."""
import base64
import hmac
import subprocess
import tempfile
import time
import unittest
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

from harness import BINARY, MASTER_KEY, TIMEOUT, node, poll, postrider, sql
from insight_case import TenantInsightCase
from ports import free_port

CUSTOM = (r"header=X-Sig sha1 base64url key=hex value='HMAC ${signature}' "
          r"signed=${method}\n${url}\n${body}\n${timestamp_ms}.${event_id} "
          "timestamp_header=X-Time id_header=X-Id")


def custom_value(method, url, body, headers):
    text = f"{method}\n{url}\n{body}\n{headers['X-Time']}.{headers['X-Id']}"
    mac = hmac.digest(b"\x00\xff", text.encode(), "sha1")
    return "HMAC " + base64.urlsafe_b64encode(mac).decode().rstrip("=")


class Signatures(TenantInsightCase):
    def setUp(self):
        super().setUp()
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.draft = {"tenant": self.tenant, "url": self.origin, "types": ["*"]}
        self.source = {"tenant": self.other, "provider": "hmac",
                       "secret": "00ff"}
        self.source_path = f"/v1/sources/{self.other}"

    def refuses(self, status, message, *request, **options):
        response = self.api.request(*request, **options)
        self.assertEqual(response.status, status, response.body)
        self.assertIn(message, response.body.decode())

    def arrival(self, path):
        return poll(
            lambda: [one for one in self.received if one.path == path])[0]

    def test_a_description_signs_the_request_as_it_is_sent(self):
        self.endpoint("/a?b=1", secret=" 00FF\n", headers={"x-time": "1"},
                      signature=CUSTOM.replace("sha1", "SHA1")
                      + " header=X-Up upper_hex id_header=X-Delivery",
                      template={"body": {"topic": "${type}"}})
        event = self.send()
        got = self.arrival("/a?b=1")
        self.assertIn(b"topic", got.body)
        self.assertEqual(got.headers["X-Sig"], custom_value(
            "POST", self.origin + got.path, got.body.decode(), got.headers))
        self.assertEqual(got.headers["X-Up"],
                         hmac.digest(b"00FF", got.body, "sha256").hex().upper())
        self.assertEqual(got.headers.get_all("X-Time"),
                         [got.headers["webhook-timestamp"] + "000"])
        self.assertEqual((got.headers["X-Id"], got.headers["X-Delivery"]),
                         (event, got.headers["webhook-id"]))
        shown = self.get("/v1/attempts/{id}/request", self.attempts()[0]["id"])
        self.assertEqual([shown["headers"][name] for name in
                          ("X-Sig", "X-Up", "X-Id")], ["*" * 8, "*" * 8, event])

    def test_svix_id_is_the_message_id_or_the_batch_id(self):
        self.endpoint("/one", signature="svix", headers={"Svix-Id": "stored"})
        self.endpoint("/batch", signature="v1 svix", batch={})
        message = self.api.call("POST", f"/api/v1/app/{self.tenant}/msg",
                                {"eventType": "a.b", "payload": {}})
        self.assertEqual(self.arrival("/one").headers.get_all("svix-id"),
                         [message["id"]])
        batch = self.arrival("/batch").headers
        for part in "id", "timestamp", "signature":
            self.assertEqual(batch[f"svix-{part}"], batch[f"webhook-{part}"])

    def test_secrets_suit_the_scheme(self):
        for signature, secret, cause in (
                ("v1", "short", "whsec_"), ("svix", "whsec_AAAA", "whsec_"),
                ("github", "********", "mask"), ("github", "a\nb", "/secret"),
                ("github", "whpk_AAAA", "Ed25519"), (CUSTOM, "xy", "key=hex")):
            self.refuses(422, cause, "POST", "/v1/endpoints", self.draft
                         | {"signature": signature, "secret": secret})
            path = "/v1/endpoints/" + self.endpoint(signature=signature)
            self.refuses(422, cause, "POST", path + "/secret/rotate",
                         {"secret": secret})
        path = "/v1/endpoints/" + self.endpoint(signature="github")
        for secret in "whsec_" + "A" * 43, "x":
            rotated = self.api.call("POST", path + "/secret/rotate",
                                    {"secret": secret})
            stored = self.api.call("GET", path + "/secret")
            self.assertEqual({rotated["secret"], stored["secret"]}, {secret})
        self.refuses(422, "rotate it first", "PATCH", path,
                     {"signature": CUSTOM})

    def test_a_short_secret_in_a_configuration_file(self):
        file = self.folder / "postrider.toml"
        file.touch(0o600)
        for secret, changes in ("old", True), ("e", True), ("e", False):
            file.write_text(f"""storage.secret_key_file = "{MASTER_KEY}"
                guard.allow = ["127.0.0.1/32"]
                [[endpoint]]
                uid = "a"
                tenant = "{self.tenant}"
                url = "{self.origin}/a"
                types = ["*"]
                signature = 'header=X-Sig signed=a:${{body}}'
                secret = '{secret}'""")
            output = postrider("apply", "--config", str(file), db=self.db)
            self.assertEqual(output != "no changes\n", changes)
        expected = hmac.digest(b"e", b"a:{}", "sha256").hex()
        poll(lambda: self.send() and self.received
             and self.received[-1].headers["X-Sig"] == expected)
        shown = self.get("/v1/attempts/{id}/request", self.attempts()[-1]["id"])
        self.assertIn("order.paid", shown["headers"].values(), "not redacted")

    def test_new_forms_wait_for_older_nodes(self):
        sql(self.db, "insert into postrider.node (id, name, role, migrations, "
            "lease_ms) values (gen_random_uuid(), 'old', 'api', 97, 600000)")
        remove_old = "delete from postrider.node where name = 'old'"
        self.addCleanup(sql, self.db, remove_old)
        path = "/v1/endpoints/" + self.endpoint(
            signature="v1 header=X-A stamp=s", secret="x" * 16)
        self.api.call("PUT", self.source_path, self.source)
        requests = (
            ("PATCH", path, {"signature": "v1 svix"}),
            ("PATCH", path, {"signature": "shop sha1"}),
            ("POST", path + "/secret/rotate", {"secret": "short"}),
            ("POST", "/v1/endpoints",
             self.draft | {"signature": "shop", "secret": "with space " * 2}),
            ("PUT", self.source_path, self.source | {"signature": "shop"}))
        for request in requests:
            self.refuses(409, "upgrade_in_progress", *request)
        sql(self.db, remove_old)
        for request in requests:
            self.api.call(*request)

    def test_a_portal_link_cannot_replace_a_header_of_the_template(self):
        path = "/v1/endpoints/" + self.endpoint(
            template={"headers": {"X-Tenant": "${tenant}"}})
        key = self.api.call("POST", f"/v1/tenants/{self.tenant}/portal",
                            {})["token"]
        self.api.call("PATCH", path, {"signature": CUSTOM}, key=key)
        for signature in "header=x-tenant", "github id_header=X-Tenant":
            self.refuses(403, "template", "PATCH", path,
                         {"signature": signature}, key=key)
        self.refuses(422, "set by Postrider", "PATCH", path,
                     {"signature": "github id_header=Host"}, key=key)

    def test_a_source_on_another_node_verifies_the_description(self):
        public = "https://hooks.example/a"
        source = self.api.call("PUT", self.source_path, self.source | {
            "signature": CUSTOM, "public_url": public})
        self.assertEqual(self.api.call("PUT", self.source_path, source), source)
        second, _ = self.enterContext(node(self.db, "node.name=second"))

        def post(body="{}", age=0, url=public):
            headers = {"X-Id": "1", "X-Time": int(time.time() - age) * 1000}
            headers["X-Sig"] = custom_value("POST", url, "{}", headers)
            with closing(HTTPConnection("127.0.0.1", second.port)) as client:
                client.request("POST", f"/in/{self.other}", body, headers)
                return client.getresponse().status

        self.assertEqual(
            [post(), post(age=9), post("[]"), post(age=400), post(url="x")],
            [200, 200, 401, 401, 401])
        self.assertEqual(
            len(self.get("/v1/events", tenant=self.other)["data"]), 1)

    def test_a_source_refuses_what_it_cannot_verify(self):
        self.api.call("PUT", self.source_path, self.source | {"secret": "xy"})
        for signature, more, cause in (
                ("header=A signed=${timestamp}", {}, "needs ${body}"),
                ("shop signed=${timestamp}${body}", {}, "timestamp_header="),
                ("shop signed=${event_id}${body}", {}, "id_header="),
                ("shop value=${timestamp}${signature}", {}, "delimiter"),
                ("v1a", {}, "only HMAC"),
                ("shop", {"algorithm": "sha1"}, "cannot be combined"),
                ("shop", {"tolerance_seconds": 5}, "no timestamp"),
                ("shop", {"public_url": "https://a.example"}, "${url}"),
                ("header=A", {"forward_headers": ["a"]}, "never forwarded"),
                (CUSTOM, {"secret": "xy"}, "key=hex"),
                (CUSTOM, {"secret": None}, "key=hex")):
            self.refuses(422, cause, "PUT", self.source_path,
                         self.source | {"signature": signature} | more)

    def test_listen_verifies_a_description(self):
        (self.folder / "secret").write_text("00ff\n")
        for tenant, secret, code in ((self.tenant, "00ff", 0),
                                     (self.other, "00fe", 8)):
            address = f"127.0.0.1:{free_port()}"
            listener = self.enterContext(subprocess.Popen(
                [BINARY, "listen", address, "--count", "1", "--signature",
                 CUSTOM, "--secret-file", self.folder / "secret"],
                stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True))
            self.addCleanup(listener.kill)
            self.assertIn("listening", listener.stderr.readline())
            self.endpoint(tenant=tenant, url=f"http://{address}/a",
                          method="PUT", signature=CUSTOM, secret=secret)
            self.send(tenant)
            self.assertEqual(listener.wait(TIMEOUT), code)


if __name__ == "__main__":
    unittest.main()
