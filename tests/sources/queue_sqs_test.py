"""Sources of kind sqs, with moto in place of AWS."""
import json
import time
import unittest
import uuid

import queue_case
from harness import poll, sql
from sqs_server import AUTH, require_moto, sqs_server


class SqsSource(queue_case.QueueCase):
    @classmethod
    def setUpClass(cls):
        cls.aws = cls.enterClassContext(sqs_server()).call

    def setUp(self):
        super().setUp()
        self.url = self.aws("CreateQueue", QueueName=self.name + ".fifo",
                            Attributes={"FifoQueue": "true"})["QueueUrl"]

    def connection(self):
        return {"kind": "sqs", "url": self.url, "region": "eu-west-1",
                "auth": AUTH,
                "visibility_timeout": "5s"}

    def missing(self):
        return {"url": self.url.replace(self.name, "missing")}

    def send(self, bodies, **headers):
        attributes = {name: {"DataType": "String", "StringValue": value}
                      for name, value in headers.items()}
        return [self.aws(
            "SendMessage", QueueUrl=self.url, MessageBody=body,
            MessageGroupId="g",
            MessageDeduplicationId=str(uuid.uuid4()),
            MessageAttributes=attributes)["MessageId"] for body in bodies]

    def counts(self):
        found = self.aws("GetQueueAttributes", QueueUrl=self.url,
                         AttributeNames=["All"])["Attributes"]
        return [int(found["ApproximateNumberOfMessages" + state])
                for state in ("", "NotVisible")]

    def is_empty(self):
        return self.counts() == [0, 0]

    def test_abandoned_batch_keeps_its_order(self):
        bodies = queue_case.numbered(0, 15)
        self.send(bodies)
        taken = self.aws("ReceiveMessage", QueueUrl=self.url,
                         MaxNumberOfMessages=3, VisibilityTimeout=2)
        self.assertEqual(len(taken["Messages"]), 3)
        self.start(self.config())
        self.eventually(self.stored, bodies)

    def test_waiting_messages_stay_hidden_until_they_can_be_stored(self):
        sql(self.db, "insert into postrider.node (id, name, role, migrations, "
            "lease_ms) values (gen_random_uuid(), 'old', 'api', 131, 600000)")
        ids = self.send(["1", "{", "2"])
        node = self.start(self.config(strict=True))
        self.await_error(node, "not valid JSON")
        self.assertEqual(self.stored("array[key, ordering_key]"),
                         [["outbox:shop:" + ids[0], "g"]])
        time.sleep(5.5)  # beyond the visibility timeout
        self.eventually(self.counts, [0, 1])
        sql(self.db, "delete from postrider.node where name = 'old'")
        self.eventually(self.counts, [0, 0])
        self.await_parked(node, 1)

    def test_sns_notifications_are_unwrapped(self):
        def envelope(message, **fields):
            return json.dumps({
                "Type": "Notification", "MessageId": str(uuid.uuid4()),
                "TopicArn": "arn:aws:sns:eu-west-1:1:orders",
                "Message": message, "MessageAttributes": {
                    "Shop": {"Type": "Number", "Value": "17"},
                    "tenant": {"Type": "Binary", "Value": "YWNtZQ=="}}
            } | fields)

        first = envelope('{"data": {"name": "é \\"x\\""}}',
                         Subject="order.sent")
        self.send([first, first, envelope("Confirm", Token="t0ken",
                                          Type="SubscriptionConfirmation")],
                  tenant="nobody")
        self.send(['{"data": "raw"}'], tenant="acme")
        node = self.start(self.config(
            unwrap="SNS", payload="json:/data", headers=["shop"],
            type=["property:subject", "order.paid"]))
        self.eventually(self.stored, ['{"name": "é \\"x\\""}', '"raw"'])
        self.assertEqual(self.stored("type"), ["order.sent", "order.paid"])
        self.assertEqual(poll(lambda: self.received)[0].headers["Shop"], "17")
        [reason] = node.failures().values()
        self.assertIn("confirm the subscription", reason)


if __name__ == "__main__":
    require_moto()
    unittest.main()
