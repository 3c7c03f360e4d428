"""Sources on moto's SQS, with short timeouts and a redrive policy."""
import json
import unittest
import uuid

from broker_clock_case import BrokerClockCase
from harness import poll
from sqs_server import AUTH, require_moto, sqs_server


class SqsClocks(BrokerClockCase):
    patience = 12
    restarts = 2  # enough to exceed maxReceiveCount

    def create(self, name, **attributes):
        if name != "dead":
            attributes["RedrivePolicy"] = json.dumps({
                "deadLetterTargetArn": self.attributes("dead")["QueueArn"],
                "maxReceiveCount": 2})
        self.urls[name] = self.aws(
            "CreateQueue", QueueName=name + ".fifo",
            Attributes={"FifoQueue": "true"} | attributes)["QueueUrl"]
        return {"kind": "sqs", "url": self.urls[name], "region": "eu-west-1",
                "auth": AUTH, "visibility_timeout": "3s"}

    def attributes(self, name):
        return self.aws("GetQueueAttributes", QueueUrl=self.urls[name],
                        AttributeNames=["All"])["Attributes"]

    def send(self, name, tenant, bodies):
        for body in bodies:
            self.aws("SendMessage", QueueUrl=self.urls[name], MessageBody=body,
                     MessageGroupId="g",
                     MessageDeduplicationId=str(uuid.uuid4()),
                     MessageAttributes={"tenant": {"DataType": "String",
                                                   "StringValue": tenant}})

    def test_nothing_is_lost_or_repeated_and_deletions_are_reported(self):
        self.aws, self.urls = self.stack.enter_context(sqs_server()).call, {}
        self.create("dead")
        self.add_source("expired",
                        **self.create("expired", MessageRetentionPeriod="20"))
        self.produce("expired", "acme", ["1"])
        self.stopped.add("expired")
        node = self.wait_and_move()
        self.assertEqual(
            self.attributes("dead")["ApproximateNumberOfMessages"], "0")
        self.assertIn("MessageRetentionPeriod",
                      poll(lambda: node.status("expired").get("slot_loss")))


if __name__ == "__main__":
    require_moto()
    unittest.main()
