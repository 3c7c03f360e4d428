"""Kafka endpoints when brokers, topics or single records fail."""
import json
import unittest

import kafka_mock as kafka
from broker_case import BrokerCase
from harness import poll
from kafka_front import Front
from kafka_mock import PRODUCE, MockCluster, records


class KafkaFaults(BrokerCase):
    def start(self, brokers=1):
        self.cluster = self.enterContext(MockCluster(brokers))
        self.cluster.call("topic_create", self.name, 1, 1)
        self.cluster.call("partition_set_leader", self.name, 0, 1)

    def defaults(self):
        return {"url": f"kafka://{self.cluster.servers}/{self.name}"}

    def payloads(self):
        return [json.loads(each["payload"])
                for each in records(self.cluster.servers, self.name)]

    def test_order_survives_leader_changes_and_retriable_errors(self):
        self.start(3)
        self.endpoint()
        for number in range(12):
            self.send(number)
            if number % 4 == 1:
                self.wait_for("succeeded", number)
                self.cluster.call("partition_set_leader", self.name, 0,
                                  number % 3 + 1)
                self.cluster.fail_next(PRODUCE, kafka.NOT_ENOUGH_REPLICAS,
                                       kafka.REQUEST_TIMED_OUT)
        self.wait_for("succeeded", 12)
        self.assertEqual(self.payloads(), list(range(12)))
        self.assertEqual(self.errors(), ["succeeded"] * 12)

    def test_acknowledgement_after_the_timeout_counts(self):
        self.start()
        endpoint = self.endpoint(timeout_seconds=4)
        self.assertEqual(self.probe(endpoint)[0], "succeeded")
        self.cluster.delay_next_acknowledgement(5500)
        self.send("late")
        self.wait_for("succeeded")
        self.assertEqual(self.errors(), ["succeeded"])
        self.assertEqual(self.payloads()[1:], ["late"])

    def test_lost_acknowledgement_costs_no_attempt(self):
        self.start()
        front = self.enterContext(Front(self.cluster))
        front.acknowledgements_to_drop = 1
        self.endpoint(url=f"{front.origin}/{self.name}")
        self.send("once")
        self.wait_for("succeeded")
        self.assertEqual(front.acknowledgements_to_drop, 0)
        self.assertEqual(self.errors(), ["succeeded"])

    def test_only_the_record_that_is_too_large_is_rejected(self):
        self.start()
        front = self.enterContext(Front(self.cluster))
        front.max_request = 20_000
        self.endpoint(url=f"{front.origin}/{self.name}", ordering="none")
        small = [f"small {number}" for number in range(6)]
        self.send_together([*small[:3], "x" * 30_000, *small[3:]])
        self.wait_for("succeeded", 6)
        self.wait_for("broker_rejected")
        self.assertEqual(
            [each for each in self.attempts() if each[0] != "succeeded"],
            [("broker_rejected", "Broker: Message size too large", True)])
        self.assertCountEqual(self.payloads(), small)

    def test_outage_loses_nothing(self):
        self.start()
        self.endpoint(ordering="strict", connect_timeout_seconds=1)
        self.send(0)
        self.wait_for("succeeded")
        self.cluster.call("broker_set_down", 1)
        self.send(1)
        self.send(2)
        self.wait_for("connect_refused")
        self.cluster.call("broker_set_up", 1)
        self.wait_for("succeeded", 3)
        self.assertEqual(self.payloads(), [0, 1, 2])

    def test_missing_topic_is_not_created(self):
        self.cluster = self.enterContext(MockCluster())
        # Earlier versions of the request cannot ask for this.
        self.cluster.call("set_apiversion", kafka.METADATA, 0, 4)
        self.endpoint(ordering="strict")
        self.send(1)
        self.wait_for("broker_unavailable")
        self.assertEqual(self.attempts()[0][1], "the topic does not exist")
        self.cluster.call("topic_create", self.name, 1, 1)
        self.wait_for("succeeded")

    def test_denied_write_is_an_authorization_error(self):
        self.start()
        endpoint = self.endpoint()
        self.cluster.fail_next(PRODUCE, kafka.TOPIC_DENIED)
        self.assertEqual(self.probe(endpoint),
                         ("broker_auth", "Broker: Topic authorization failed"))
        self.assertTrue(poll(lambda: self.probe(endpoint)[0] == "succeeded"))

    def test_fatal_error_replaces_the_producer(self):
        self.start()
        endpoint = self.endpoint()
        self.cluster.fail_next(kafka.INIT_PRODUCER_ID, kafka.CLUSTER_DENIED)
        self.assertEqual(self.probe(endpoint)[0], "broker_auth")
        self.assertEqual(self.probe(endpoint)[0], "succeeded")
        self.cluster.fail_next(PRODUCE, kafka.OUT_OF_SEQUENCE)
        self.assertEqual(self.probe(endpoint)[0], "broker_nack")
        self.assertEqual(self.probe(endpoint)[0], "succeeded")

    def test_partition_without_a_leader_is_named(self):
        self.start()
        self.cluster.call("partition_set_leader", self.name, 0, -1)
        error, detail = self.probe(self.endpoint(timeout_seconds=1))
        self.assertEqual(error, "broker_unavailable")
        self.assertIn("no leader", detail)

    def test_stalled_cluster_and_topic_delay_no_other_endpoint(self):
        self.start()
        frozen = self.enterContext(MockCluster())
        frozen.call("broker_set_rtt", 1, 600_000)
        self.cluster.call("topic_create", "stalled", 1, 1)
        self.cluster.call("partition_set_leader", "stalled", 0, -1)
        patient = {"timeout_seconds": 60, "ordering": "none"}
        self.endpoint(url=f"kafka://{frozen.servers}/frozen", **patient)
        self.endpoint(url=f"kafka://{self.cluster.servers}/stalled", **patient)
        self.endpoint(**patient)
        self.send_together(["a"] * 20)
        self.wait_for("succeeded", 20)
        self.assertEqual(self.errors(), ["succeeded"] * 20)
        self.cluster.call("partition_set_leader", "stalled", 0, 1)
        frozen.call("broker_set_rtt", 1, 0)
        self.wait_for("succeeded", 60)


if __name__ == "__main__":
    unittest.main()
