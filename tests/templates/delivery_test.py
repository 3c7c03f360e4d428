"""Endpoints with a method and a template, from saving to the receiver."""
import base64
import hmac
import json
import subprocess
import unittest

from harness import API_KEY, BINARY, TIMEOUT, environment, node, poll, sql
from portal_case import MASK
from template_case import TemplateCase

SECRET = "s3cr3t-of-the-receiver"
GUARDED = {"headers": {"Authorization": f"Bearer {SECRET}", "X-Shop": "17",
                       "Idempotency-Key": "${tenant}-${event_id}",
                       "User-Agent": "Acme/2"},
           "body": {"type": "${type}"}}


class DeliveryTest(TemplateCase):
    settings = ("guard.brokers=127.0.0.1/32", "delivery.header_prefix=X-Own-")

    def attempts(self):
        return poll(lambda: self.api.call(
            "GET", f"/v1/attempts?tenant={self.tenant}")["data"])

    def cli(self, *arguments):
        return subprocess.check_output(
            [BINARY, *arguments, "--token-file", API_KEY, "--url",
             f"http://127.0.0.1:{self.api.port}"],
            env=environment(), text=True, timeout=TIMEOUT)

    def test_each_attempt_is_rendered_and_signed(self):
        key = b"k" * 32
        self.endpoint(
            method="put", retry="100ms", headers={"x-topic": "a"},
            secret="whsec_" + base64.b64encode(key).decode(), template={
                "headers": {"X-Topic": "${type}", "User-Agent": "Acme/2",
                            "Accept": "a/b", "X-No": "${producer|optional}"},
                "body": ["${payload.n}", "${kind}", "${attempt_number}",
                         "${delivery_id}", "${sequence}", "${timestamp}"]})
        self.statuses = [500]
        self.publish(b'{"n":1.50}', kind="command", headers={"X-TOPIC": "b"})
        for attempt in (1, 2):
            sent = self.next_request()
            self.assertEqual(sent.method, "PUT")
            self.assertEqual(sent.body.decode(), (
                f'[1.50,"command",{attempt},' '"{webhook-id}",{X-Own-Sequence},'
                "{webhook-timestamp}]").format_map(sent.headers))
            self.assertEqual(
                [sent.headers.get_all(name)
                 for name in ("X-Topic", "User-Agent", "Accept", "X-No")],
                [["order.paid"], ["Acme/2"], ["a/b"], None])
            head = "{webhook-id}.{webhook-timestamp}.".format_map(sent.headers)
            mac = hmac.digest(key, head.encode() + sent.body, "sha256")
            self.assertEqual(sent.headers["webhook-signature"],
                             "v1," + base64.b64encode(mac).decode())

    def test_a_format_wraps_the_result(self):
        self.endpoint(format="standard", template={"body": "${payload.a}"})
        self.assertEqual(json.loads(self.send(b'{"a":[1]}').body)["data"], [1])

    def test_failures_are_dead_letters_that_can_be_retried(self):
        path = self.endpoint(ordering="strict",
                             template={"body": ["${payload.a}"]})
        for _ in range(20):
            self.publish(b'{"private":1}')
        self.assertEqual(self.send(b'{"a":1}').body, b"[1]")
        poll(lambda: len(self.attempts()) == 21)
        failed = [one for one in self.attempts() if one["outcome"] == "failed"]
        self.assertEqual([one["error"] for one in failed],
                         ["template_failure"] * 20)
        self.assertIn("${payload.a} has no value", str(
            self.api.call("GET", f"/v1/attempts/{failed[0]['id']}")))
        self.assertEqual(self.api.call("GET", path)["health"]["state"],
                         "healthy")
        self.assertEqual(self.api.call("POST", f"{path}/test", {})["error"],
                         "template_failure")
        with node(self.db, "node.name=second") as (second, _):
            second.call("PATCH", path,
                        {"template": {"body": ["${payload.a|default:0}"]}})
            self.cli("dead-letters", "retry", "--tenant", self.tenant,
                     "--error", "template_failure", "--yes", "--expect", "20")
            self.assertEqual([self.next_request().body for _ in failed],
                             [b"[0]"] * 20)

    def test_a_damaged_template_sends_nothing(self):
        path = self.endpoint()
        for stored in ("{", '{"body":["${nothing}"]}',
                       json.dumps({"headers": {"X-Key": MASK}})):
            sql(self.db, "update postrider.endpoint set template = %s "
                "where tenant = %s", stored, self.tenant)
            self.assertEqual(self.api.call("POST", f"{path}/test", {})["error"],
                             "template_failure")
            self.api.call("PATCH", path, {"description": stored})
        self.assertEqual(self.requests, [])

    def test_credentials_are_encrypted_and_masked(self):
        path = self.endpoint(template=GUARDED)
        shown = self.api.call("GET", path)["template"]
        self.assertEqual(shown["headers"],
                         GUARDED["headers"] | {"Authorization": MASK})
        self.assertIn("masked", self.invalid(
            "POST", "/v1/endpoints", self.draft(template=shown)))
        shown["headers"]["X-Copy"] = "${headers.X-Token}"
        self.api.call("PATCH", path, {"template": shown})
        sent = self.send(headers={"X-Token": "t0ken-of-the-event"})
        self.assertEqual(
            (sent.headers["Authorization"], sent.headers["X-Copy"]),
            (f"Bearer {SECRET}", "t0ken-of-the-event"))
        attempt, = self.attempts()
        request = f"/v1/attempts/{attempt['id']}/request"
        for view in (self.api.call("GET", request), self.api.call(
                "POST", f"/v1/events/{attempt['event']}/preview",
                {"endpoint": attempt["endpoint"]})):
            self.assertEqual([view["headers"][name] for name in (
                "Authorization", "X-Copy", "X-Shop")], [MASK, MASK, "17"])
        for view in (self.api.call("GET", request, key=self.viewer),
                     self.api.call("GET", path, key=self.viewer)["template"]):
            self.assertEqual(view["headers"]["X-Shop"], MASK)
        for table in ("endpoint", "endpoint_secret", "audit_log",
                      "any_attempt"):
            rows = str(sql(self.db, f"select t::text from postrider.{table} t"))
            self.assertNotIn(SECRET, rows)
            self.assertNotIn(SECRET.encode().hex(), rows)
        self.api.call("PATCH", path, {"template": None})
        self.assertEqual(self.send(b"[ ]").body, b"[ ]")
        self.assertIn("masked",
                      self.invalid("PATCH", path, {"template": shown}))

    def test_portal_tokens_cannot_change_it_or_take_its_headers_along(self):
        path = self.endpoint(template=GUARDED)
        for change in (None, {}, {"body": "${payload}"}):
            self.refused("PATCH", path, {"template": change}, "template")
        self.refused("POST", "/v1/endpoints", self.draft(template=GUARDED),
                     "template")
        self.allowed("PATCH", path, {
            "url": self.origin + "/moved",
            "template": self.allowed("GET", path)["template"]})
        self.assertIn(SECRET, self.send().headers["Authorization"])
        self.allowed("PATCH", path, {"url": self.listen()})
        sent = self.send()
        self.assertEqual(sent.body, b'{"type":"order.paid"}')
        self.assertEqual(
            [name for name in GUARDED["headers"] if name in sent.headers],
            ["Idempotency-Key", "User-Agent"])

    def test_conflicts_are_refused_in_any_order(self):
        broker = {"url": self.origin.replace("http", "kafka") + "/topic"}
        for one, other, expected in (
                ({"template": GUARDED}, {"batch": {}}, "with batch"),
                ({"method": "PATCH"}, broker, "/method is for HTTP")):
            self.assertIn(expected, self.invalid(
                "POST", "/v1/endpoints", self.draft(**one, **other)))
            for first, second in ((one, other), (other, one)):
                self.assertIn(expected, self.invalid(
                    "PATCH", self.endpoint(**first), second))
        self.assertIn("set by Postrider", self.invalid(
            "PATCH", self.endpoint(),
            {"template": {"headers": {"X-Own-Attempt": "1"}}}))

    def test_both_wait_for_older_nodes(self):
        sql(self.db, """insert into postrider.node (id, name, migrations)
                        values (gen_random_uuid(), 'old', 80)""")
        self.addCleanup(sql, self.db,
                        "delete from postrider.node where name = 'old'")
        path = self.endpoint(method="POST")
        for fields in ({"method": "PUT"}, {"template": GUARDED}):
            problem = self.api.request("PATCH", path, fields).json()
            self.assertEqual(problem["code"], "upgrade_in_progress")

    def test_command_line(self):
        event = self.publish(b'{"n":1.0}')
        endpoint = self.endpoint().rpartition("/")[2]
        self.cli("endpoints", "update", endpoint, "--method", "PATCH",
                 "--template", '{"set": {"m": 2.0}}')
        preview = ("endpoints", "preview", event, "--endpoint", endpoint)
        self.assertRegex(self.cli(*preview),
                         r'(?s)\APATCH\ncontent-type.*\n\n{"n":1.0,"m":2.0}\n')
        self.cli("endpoints", "update", endpoint, "--template", "none")
        self.assertEqual(json.loads(self.cli(*preview, "--json"))["body"],
                         '{"n":1.0}')


if __name__ == "__main__":
    unittest.main()
