"""SQS with the node's identity, against a scripted STS and SQS."""
import subprocess
import time
import unittest

import harness
from grant_case import GRANT, OTHER_ROLE, ROLE, GrantCase
from harness import poll
from runtime_case import table


class Grants(GrantCase):
    def test_role_with_an_external_id_after_a_web_identity(self):
        self.start(self.web_grant(web_identity_role_arn=OTHER_ROLE,
                                  external_id="x y&z"))
        self.assertEqual(self.probe(self.sqs_endpoint()), "succeeded")
        self.assertEqual(
            [(call["Action"], call["RoleArn"], call.get("ExternalId"),
              call["key"]) for call in self.sts_calls],
            [("AssumeRoleWithWebIdentity", OTHER_ROLE, None, None),
             ("AssumeRole", ROLE, "x y&z", "KEY1")])
        self.assertEqual(self.sqs_calls, [("KEY2", "token-KEY2")])

    def test_refused_keys_are_replaced_and_errors_show_no_secret(self):
        self.sts_is_down = True
        self.start(self.web_grant())
        endpoint = self.sqs_endpoint()
        self.assertEqual(self.probe(endpoint), "STS AssumeRoleWithWebIdentity "
                         "returned 403 (AccessDenied)")
        self.sts_is_down = False
        self.eventually(lambda: self.probe(endpoint), "succeeded")
        self.expiry.clear()
        self.assertEqual(self.probe(endpoint), "ExpiredToken")
        self.eventually(lambda: self.probe(endpoint), "succeeded")

    def test_a_token_may_have_quotes_but_no_comment(self):
        self.start(self.web_grant())
        self.file.write_text("# note\na.b\n")
        endpoint = self.sqs_endpoint()
        self.assertIn("only the token", self.probe(endpoint))
        self.file.write_text(' "a.b" \r\n', "utf-8-sig")
        self.eventually(lambda: self.probe(endpoint), "succeeded")
        self.assertEqual(self.sts_calls[0]["WebIdentityToken"], "a.b")

    def test_credentials_file_rotates(self):
        self.expiry = {key: time.time() + 3600 for key in "ABCD"}
        self.start(self.grant(credentials_file=str(self.file), profile="p"))
        endpoint = self.sqs_endpoint()
        self.assertRegex(self.probe(endpoint), "^cannot read the grant's "
                         "credentials_file: No such file")
        for text, encoding, expected in (
                ("[default]\naws_access_key_id = X\n[p]\naws_access_key_id=A\n"
                 "aws_secret_access_key=s", "utf-8", ("A", None)),
                ("; note\r\n[ p ]\r\n  AWS_Access_Key_Id : B # new\r\n"
                 "#aws_access_key_id = X\r\naws_secret_access_key = s\r\n"
                 'aws_session_token = "t=="\r\n', "utf-8-sig", ("B", "t==")),
                ("[profile p]\naws_access_key_id = C\naws_secret_access_key = s"
                 "\n\n[q]\naws_session_token = x\n", "utf-16", ("C", None))):
            self.file.write_text(text, encoding)
            self.eventually(lambda: (self.probe(endpoint), self.sqs_calls[-1:]),
                            ("succeeded", [expected]))
        self.file.write_text("[p]\naws_access_key_id = D\naws_sec")
        half_written = time.monotonic()
        self.publish_until(lambda: time.monotonic() > half_written + 2)
        self.assertEqual(self.sqs_calls[-1], ("C", None))

    def test_only_the_named_tenant_and_queue_get_the_identity(self):
        self.start(self.web_grant())
        own = self.sqs_endpoint()
        for other in (self.sqs_endpoint("other"),
                      self.sqs_endpoint(url=self.queue + "2")):
            self.assertIn("no [[grant]]", self.probe(other))
        self.assertEqual(self.sts_calls + self.sqs_calls, [])
        for fields in ({"auth": GRANT | {"role_arn": ROLE}},
                       {"auth": GRANT | {"token_url": self.sts}},
                       {"target": {"credentials_file": str(self.file)}},
                       {"url": self.origin, "target": None}):
            self.assertEqual(self.node.api.request(
                "PATCH", f"/v1/endpoints/{own['id']}", fields).status, 422)
        self.assertEqual(self.probe(own), "succeeded")
        self.node.reload(table("tenant", id="acme"))
        self.assertTrue(poll(lambda: "no [[grant]]" in self.probe(own)))

    def test_saving_an_endpoint_without_a_grant_warns(self):
        self.start(self.web_grant())
        own, other = self.sqs_endpoint(), self.sqs_endpoint("other")
        self.assertNotIn("warnings", own)
        self.assertIn("no [[grant]]", other["warnings"][0]["detail"])
        del other["secret"]
        # The same, whether or not another tenant has a grant for the queue.
        moved = self.node.api.call("PATCH", f"/v1/endpoints/{other['id']}",
                                   other | {"url": self.queue + "2"})
        self.assertEqual(moved["warnings"], other["warnings"])
        done = self.node.cli("endpoints", "update", own["id"], "--target",
                             self.queue + "2")
        self.assertEqual(done.returncode, 0)
        self.assertRegex(done.stderr, r"warning: /auth: .* no \[\[grant")
        declared = table("endpoint", tenant="acme", uid="q", types=["*"],
                         url=self.queue, auth=GRANT, target={"region": "r"})
        self.assertNotIn("no [[grant]]",
                         str(self.node.reload(self.web_grant() + declared)))
        self.assertIn("no [[grant]]", str(self.node.reload(declared)))
        self.assertIn("warnings", self.sqs_endpoint())

    def test_source(self):
        self.inbox.append({"MessageId": "m", "ReceiptHandle": "r", "Body": "1"})
        self.start(self.web_grant(tenant=None, source="shop") + table(
            "source", name="shop", kind="sqs", url=self.queue, auth=GRANT,
            region="eu-west-1", tenant="acme", type="a"))
        self.eventually(self.events, ["m"])
        self.assertIn("no [[grant]]", self.probe(self.sqs_endpoint()))

    def test_configuration_errors(self):
        keys = {"credentials_file": "/keys"}
        for text, expected in (
                (self.grant(), "needs either credentials_file or"),
                (self.grant(tenant=None, **keys), "a tenant or a source"),
                (self.grant(url="amqp://a", **keys), "an SQS queue or a Kafka"),
                (self.grant(credentials_file="keys"), "an absolute path"),
                (self.grant(external_id="x", **keys), "needs role_arn"),
                (self.grant(role=ROLE, **keys), "grant.role: is an unknown"),
                (self.grant(**keys) * 2, "already granted to acme"),
                (self.grant(url="kafka://a/t"), "token_file: is missing"),
                (self.role_grant(role_arn="a", **keys), "must be like arn:"),
                (self.role_grant(sts_url=None, **keys), "sts_url: is required"),
                (self.web_grant(external_id="x"), "only with AssumeRole"),
                (table("source", name="s", kind="sqs", url=self.queue, type="a",
                       auth=GRANT, region="r", tenant="acme")
                 + self.grant(**keys), 'source = "s" and the same url')):
            with self.subTest(expected):
                config = self.folder / "check.toml"
                config.write_text(text)
                done = subprocess.run(
                    [harness.BINARY, "check-config", config, "--set",
                     f"storage.secret_key_file={harness.MASTER_KEY}"],
                    env=harness.environment(self.db), capture_output=True,
                    text=True, timeout=harness.TIMEOUT)
                self.assertIn(expected, done.stdout + done.stderr)
                self.assertNotEqual(done.returncode, 0)


if __name__ == "__main__":
    unittest.main()
