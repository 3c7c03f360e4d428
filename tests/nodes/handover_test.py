"""A node that stops keeps only the endpoints that have requests in flight."""
import unittest

from harness import TIMEOUT, poll, poll_equal, sql
from nodes_case import NodesCase


class Handover(NodesCase):
    def setUp(self):
        super().setUp()
        self.a, self.b = self.start_two()
        self.partition = self.partitions_of("a")[0]
        self.endpoint("healthy", self.partition)

    def stop_with_requests_of(self, *names):
        releases = []
        for name in names:
            releases.append(self.hold(name))
            self.publish(name, 1, 2)
            self.expect(name, 1)
        self.a.process.terminate()
        poll_equal(self.shares, {"b": 256})
        return releases

    def send_to_the_healthy_endpoint(self):
        sent = self.arrivals("healthy")
        self.publish("healthy", len(sent))
        self.expect("healthy", *sent, len(sent))

    def test_each_endpoint_waits_only_for_its_own_request(self):
        self.endpoint("slow", self.partition, ordering="strict")
        self.endpoint("slower", self.partition)
        slow, slower = self.stop_with_requests_of("slow", "slower")
        self.send_to_the_healthy_endpoint()
        self.assertEqual(self.arrivals("slow"), [1])
        slow(2)
        self.expect("slow", 1, 2)
        self.assertEqual(self.arrivals("slower"), [1])
        slower(2)
        self.assertEqual(self.a.process.wait(TIMEOUT), 0)
        self.wait_until_recorded()
        self.assertEqual([self.arrivals("slow"), self.arrivals("slower")],
                         [[1, 2], [1, 2]])

    def test_the_other_members_of_its_order_group_wait_too(self):
        self.endpoint("slow", self.partition, order_group="g")
        self.endpoint("member", self.partition, order_group="g")
        [slow] = self.stop_with_requests_of("slow")
        self.publish("member", 3)
        self.send_to_the_healthy_endpoint()
        self.send_to_the_healthy_endpoint()
        self.assertEqual(self.arrivals("member"), [])
        slow(2)
        self.wait_until_recorded()
        self.assertEqual([one.path for one in self.received
                          if one.path != "/healthy"],
                         ["/slow", "/slow", "/member"])

    def test_a_response_is_recorded_although_its_endpoint_was_deleted(self):
        endpoint = self.endpoint("slow", self.partition)
        [slow] = self.stop_with_requests_of("slow")
        self.b.call("DELETE", f"/v1/endpoints/{endpoint}")
        self.send_to_the_healthy_endpoint()
        self.send_to_the_healthy_endpoint()
        slow(1)
        self.wait_until_recorded()
        rows = self.b.call("GET", f"/v1/deliveries?endpoint={endpoint}")["data"]
        self.assertEqual([row["state"] for row in rows],
                         ["cancelled", "succeeded"])

    def test_the_reservation_ends_if_the_stopping_node_is_killed(self):
        self.endpoint("slow", self.partition, ordering="strict")
        [slow] = self.stop_with_requests_of("slow")
        self.a.kill()
        slow(3)
        self.expect("slow", 1, 1, 2)
        poll(lambda: not sql(self.db, "table postrider.reservation"))


if __name__ == "__main__":
    unittest.main()
