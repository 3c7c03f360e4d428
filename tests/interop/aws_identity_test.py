"""Grants on moto's STS and SQS, which check signatures with botocore."""
import base64
import json
import os
import re
import sys
import unittest
import urllib.request
from unittest import mock
from urllib.parse import parse_qs, urlencode

from harness import TIMEOUT, poll
from sqs_server import require_moto, sqs_server
from svix_sdk import ROOT

sys.path.append(str(ROOT / "tests/sources"))
from runtime_case import SourceCase, table  # noqa: E402

ACCOUNT = "123456789012"
EXTERNAL_ID = "a+b=c/d@e"


def policy(**statement):
    return json.dumps({"Version": "2012-10-17",
                       "Statement": [{"Effect": "Allow"} | statement]})


class AwsIdentity(SourceCase):
    def post(self, path, body, **headers):
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(urllib.request.Request(
                self.aws + path, body.encode(), headers), timeout=TIMEOUT) as r:
            return r.read().decode()

    def iam(self, action, **fields):
        return self.post(
            "/", urlencode({"Action": action} | fields),
            Authorization="AWS4-HMAC-SHA256 Credential=test/20200101/us-east-1"
                          "/iam/aws4_request, Signature=0")

    def check_signatures(self, after):
        self.post("/moto-api/reset-auth", str(after),
                  **{"Content-Type": "text/plain"})

    def setUp(self):
        super().setUp()
        self.recording = self.folder / "recording"
        with mock.patch.dict(os.environ,
                             MOTO_RECORDER_FILEPATH=str(self.recording)):
            self.sqs = self.enterContext(sqs_server())
        self.aws = f"http://127.0.0.1:{self.sqs.port}"
        self.queue = self.sqs.call("CreateQueue", QueueName="q")["QueueUrl"]
        trust = policy(
            Principal={"AWS": "*"}, Action="sts:AssumeRole",
            Condition={"StringEquals": {"sts:ExternalId": EXTERNAL_ID}})
        self.iam("CreateRole", RoleName="sender",
                 AssumeRolePolicyDocument=trust)
        self.iam("PutRolePolicy", RoleName="sender", PolicyName="send",
                 PolicyDocument=policy(Action="sqs:*", Resource="*"))
        self.role = f"arn:aws:iam::{ACCOUNT}:role/sender"

    def deliver(self, unchecked_requests, **identity):
        url = "sqs+" + self.queue
        node = self.start(table(
            "grant", tenant="acme", url=self.queue, sts_url=self.aws,
            region="eu-west-1", role_arn=self.role, **identity) + table(
            "endpoint", tenant="acme", uid="q", types=["*"], url=url,
            auth={"type": "grant"}, target={"region": "eu-west-1"}),
            "guard.brokers=127.0.0.1/32")
        self.check_signatures(after=unchecked_requests)
        node.api.call("POST", "/v1/events",
                      {"tenant": "acme", "type": "a", "payload": 7})
        attempt = poll(lambda: node.api.call(
            "GET", "/v1/attempts?tenant=acme")["data"])[0]
        self.assertEqual(attempt["outcome"], "succeeded", attempt)
        self.check_signatures(after="inf")
        message, = self.sqs.call("ReceiveMessage",
                                 QueueUrl=self.queue)["Messages"]
        self.assertEqual(message["Body"], "7")

    def test_assume_role_with_the_keys_of_a_file(self):
        self.iam("CreateUser", UserName="node")
        self.iam("PutUserPolicy", UserName="node", PolicyName="assume",
                 PolicyDocument=policy(Action="sts:AssumeRole", Resource="*"))
        key = dict(re.findall(r"<(\w+)>([^<]+)</",
                              self.iam("CreateAccessKey", UserName="node")))
        file = self.folder / "credentials"
        file.write_text(f"[default]\naws_access_key_id={key['AccessKeyId']}\n"
                        f"aws_secret_access_key={key['SecretAccessKey']}\n")
        self.deliver(0, credentials_file=str(file), external_id=EXTERNAL_ID)

    def test_web_identity(self):
        """That call is not signed, which moto's check does not allow for."""
        file = self.folder / "token"
        file.write_text("header.claims.signature")
        self.post("/moto-api/recorder/start-recording", "")
        self.deliver(1, web_identity_token_file=str(file))
        # moto accepts any token.
        calls = map(json.loads, self.recording.read_text().splitlines())
        forms = [parse_qs(base64.b64decode(call["body"]).decode())
                 for call in calls]
        self.assertIn([file.read_text()],
                      [form.get("WebIdentityToken") for form in forms])


if __name__ == "__main__":
    require_moto()
    unittest.main()
