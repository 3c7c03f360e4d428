"""The span of a delivery to Kafka, and the context in its record."""
import unittest

from kafka_mock import MockCluster, ensure_topic, records
from tracing_case import SAMPLED, TRACE, TracingCase, traceparent


class KafkaSpanTest(TracingCase):
    def test_a_broker_gets_the_context_of_its_span(self):
        cluster = self.enterContext(MockCluster())
        ensure_topic(cluster.servers, "orders")
        self.start("guard.brokers=127.0.0.1/32")
        self.endpoint(url=f"kafka://{cluster.servers}/orders")
        self.publish(traceparent=SAMPLED)
        span, = self.collector.wait_for(1, "send")
        self.assert_has(span, {"kind": 4, "messaging.system": "kafka",
                               "traceId": TRACE, "status": None})
        record, = records(cluster.servers, "orders")
        self.assertEqual(record["headers"]["traceparent"], traceparent(span))


if __name__ == "__main__":
    unittest.main()
