"""A scripted STS and SQS, for tests of the node's identity."""
import json
import re
import time
from datetime import datetime, timezone
from urllib.parse import parse_qsl

from harness import poll, sql
from json_server import json_server
from runtime_case import SourceCase, table

ROLE, OTHER_ROLE = (f"arn:aws:iam::123456789012:role/{name}" for name in "ab")
GRANT = {"type": "grant"}


def key_of(headers):
    found = re.search(r"Credential=(\w+)/", headers["Authorization"] or "")
    return found and found[1]


class GrantCase(SourceCase):
    def setUp(self):
        super().setUp()
        self.expiry, self.life = {}, 3600
        self.sts_calls, self.sqs_calls, self.inbox = [], [], []
        self.sts_is_down = False
        self.sts = f"http://{self.enterContext(json_server(self.issue))}"
        self.host = self.enterContext(json_server(self.serve_queue))
        self.queue = f"sqs+http://{self.host}/123456789012/orders"
        self.file = self.folder / "identity"

    def issue(self, headers, body):
        self.sts_calls.append(dict(parse_qsl(body.decode()),
                                   key=key_of(headers)))
        if self.sts_is_down:
            return 403, ("<Error><Code>AccessDenied</Code><Message>"
                         f"{body.decode()}</Message></Error>")
        key = f"KEY{len(self.sts_calls)}"
        self.expiry[key] = int(time.time()) + self.life
        until = datetime.fromtimestamp(self.expiry[key], timezone.utc)
        return 200, (f"<Credentials><AccessKeyId>{key}</AccessKeyId>"
                     "<SecretAccessKey>hush</SecretAccessKey><SessionToken>\n"
                     f"token-{key}\n</SessionToken><Expiration>"
                     f"{until:%Y-%m-%dT%H:%M:%SZ}</Expiration></Credentials>")

    def serve_queue(self, headers, body):
        key = key_of(headers)
        self.sqs_calls.append((key, headers["x-amz-security-token"]))
        if self.expiry.get(key, 0) <= time.time():
            return 400, {"__type": "ExpiredToken"}
        if headers["x-amz-target"].endswith("ReceiveMessage") and self.inbox:
            return 200, {"Messages": [self.inbox.pop()]}
        return 200, {"Successful": [{"Id": entry["Id"]} for entry
                                    in json.loads(body).get("Entries", [])]}

    def grant(self, **keys):
        return table("grant", **{"tenant": "acme", "url": self.queue} | keys)

    def role_grant(self, **keys):
        return self.grant(**{"sts_url": self.sts, "region": "eu-west-1",
                             "role_arn": ROLE} | keys)

    def web_grant(self, **keys):
        self.file.write_text("first\n")
        return self.role_grant(web_identity_token_file=str(self.file), **keys)

    def start(self, text, name="a"):
        self.node = super().start(text, "guard.brokers=127.0.0.1/32", name=name)
        return self.node

    def sqs_endpoint(self, tenant="acme", **fields):
        self.node.api.call("PUT", f"/v1/tenants/{tenant}", {})
        return self.node.api.call("POST", "/v1/endpoints", {
            "tenant": tenant, "types": ["*"], "url": self.queue, "auth": GRANT,
            "target": {"region": "eu-west-1"}} | fields)

    def probe(self, endpoint):
        result = self.node.api.call(
            "POST", f"/v1/endpoints/{endpoint['id']}/test", {})
        return result.get("detail") or result["outcome"]

    def publish_until(self, condition):
        def step():
            self.node.api.call("POST", "/v1/events",
                               {"tenant": "acme", "type": "a", "payload": 1})
            return condition()
        self.assertTrue(poll(step))
        self.eventually(
            lambda: sql(self.db, "select from postrider.delivery"), [])
        self.assertEqual(sql(self.db, "select distinct outcome::text from "
                             "postrider.any_attempt"), [("succeeded",)])
