"""What an SQS consumer sees, with moto in place of AWS."""
import base64
import hashlib
import json
import unittest

from broker_case import BrokerCase
from ports import free_port
from sqs_server import AUTH, require_moto, sqs_server


def attributes(message):
    return {name: value["StringValue"]
            for name, value in message["MessageAttributes"].items()}


def body_of(message):
    encoding = attributes(message).get("postrider-encoding")
    if encoding == "base64":
        return base64.b64decode(message["Body"])
    return b"" if encoding == "empty" else message["Body"].encode()


class Sqs(BrokerCase):
    @classmethod
    def setUpClass(cls):
        server = cls.enterClassContext(sqs_server())
        cls.port, cls.aws = server.port, server.call
        super().setUpClass()

    def defaults(self):
        return {"url": f"sqs+http://127.0.0.1:{self.port}/123456789012/missing",
                "auth": AUTH, "target": {"region": "eu-west-1"}}

    def queue(self, fifo=False, **fields):
        self.url = self.aws(
            "CreateQueue", QueueName=self.name + ".fifo" * fifo,
            Attributes={"FifoQueue": "true"} if fifo else {})["QueueUrl"]
        return self.endpoint(url="sqs+" + self.url, **fields)

    def take(self, successes):
        self.wait_for("succeeded", successes)
        taken = []
        while more := self.aws(
                "ReceiveMessage", QueueUrl=self.url, MaxNumberOfMessages=10,
                AttributeNames=["All"],
                MessageAttributeNames=["All"]).get("Messages"):
            taken += more
            for each in more:
                self.aws("DeleteMessage", QueueUrl=self.url,
                         ReceiptHandle=each["ReceiptHandle"])
        return taken

    def test_message_has_the_body_and_headers_of_a_webhook(self):
        endpoint = self.queue()
        self.send({"text": "é\n😀"}, headers={"X-Shop": "17"})
        [message] = self.take(1)
        self.assertEqual(json.loads(message["Body"]), {"text": "é\n😀"})
        self.assertEqual(attributes(message)["X-Shop"], "17")
        self.assert_signed(endpoint, attributes(message),
                           message["Body"].encode())

    def test_any_payload_and_any_headers_can_be_recovered(self):
        endpoint = self.queue()
        custom = {"AWS.Trace": "a", "X+Y": "b", "X-Empty": "",
                  "postrider-encoding": "c",
                  **{f"X-{number}": "d" for number in range(9)}}
        payloads = [b"", b"\xff\xfe", b"a\0b", "\uffff".encode(), b"plain"]
        for payload in payloads:
            self.send(payload, headers=custom)
        found = self.take(len(payloads))
        self.assertEqual(len(found), len(payloads))
        for message, payload in zip(found, payloads):
            own = attributes(message)
            self.assertEqual(len(own), 10)
            others = dict(json.loads(own["postrider-headers"]))
            self.assertLessEqual(custom.items(), (own | others).items())
            self.assertEqual("postrider-encoding" in own, payload != b"plain")
            body = body_of(message)
            self.assertEqual(body, payload)
            self.assert_signed(endpoint, own, body)

    def test_fifo_groups_are_streams(self):
        endpoint = self.queue(fifo=True, ordering="strict",
                              ordering_key="event")
        groups = {"order-1": "order-1", "": endpoint["id"]} | {
            key: hashlib.sha256(key.encode()).hexdigest()
            for key in ("a b", "é", "x" * 129)}
        for number in range(3):
            for key in groups:
                self.send(number, **{"ordering_key": key} if key else {})
        found = self.take(15)
        for group in groups.values():
            self.assertEqual(
                [each["Body"] for each in found
                 if each["Attributes"]["MessageGroupId"] == group],
                ["0", "1", "2"])
        for each in found:
            self.assertEqual(each["Attributes"]["MessageDeduplicationId"],
                             attributes(each)["webhook-id"])

    def test_resend_is_not_discarded_as_a_duplicate(self):
        endpoint = self.queue(fifo=True, ordering="none")
        self.send(1)
        [first] = self.take(1)
        sent = attributes(first)
        self.assertEqual(first["Attributes"]["MessageGroupId"],
                         sent["webhook-id"])
        for successes in 2, 3:
            self.api.call("POST", (
                f"/api/v1/app/{self.name}/msg/{sent['X-Postrider-Event-Id']}"
                f"/endpoint/{endpoint['id']}/resend"), {})
            self.assertEqual([attributes(each)["webhook-id"]
                              for each in self.take(successes)],
                             [sent["webhook-id"]])

    def test_missing_queue_is_named(self):
        error, detail = self.probe(self.endpoint())
        self.assertEqual(error, "broker_unavailable")
        self.assertIn("does not exist", detail)

    def test_an_outage_is_retried_without_backoff(self):
        self.assert_retried_without_backoff(
            f"sqs+http://127.0.0.1:{free_port()}/123456789012/orders")

    def test_invalid_settings_are_named(self):
        self.assert_invalid("account and a queue",
                            url="sqs://q.example/only-a-name")
        self.assert_invalid("names no region", target={})
        self.assert_invalid("must be a region", target={"region": "a/b"})
        self.assert_invalid("has no setting `profile`", target={"profile": "p"})
        self.assert_invalid("must be of type aws",
                            auth={"type": "bearer", "token": "t"})


if __name__ == "__main__":
    require_moto()
    unittest.main()
