"""What happens to the partitions of a node that dies or is cut off."""
import tempfile
import time
import unittest

from harness import poll, poll_equal, sql
from nodes_case import NodesCase

LONGER_THAN_THE_GRACE = 3


class Takeover(NodesCase):
    def start_requests_on(self, name):
        partition = self.partitions_of(name)[0]
        self.endpoint("fifo", partition)
        self.endpoint("strict", partition, ordering="strict")
        releases = [self.hold("fifo"), self.hold("strict")]
        for endpoint in "fifo", "strict":
            self.publish(endpoint, 1, 2)
            self.expect(endpoint, 1)
        return lambda: [release(10) for release in releases]

    def test_a_process_that_died_on_this_host_is_replaced_at_once(self):
        a = self.start("a")
        respond = self.start_requests_on("a")
        a.kill()
        respond()
        self.start("b")
        self.expect("fifo", 1, 1, 2)
        self.expect("strict", 1, 1, 2)

    def test_a_strict_stream_waits_for_a_node_that_died_elsewhere(self):
        a = self.start("a", TMPDIR=self.enterContext(
            tempfile.TemporaryDirectory()))
        respond = self.start_requests_on("a")
        a.kill()
        respond()
        b = self.start("b")
        self.expect("fifo", 1, 1, 2)
        self.assertEqual(self.arrivals("strict"), [1])
        self.assertEqual([(row["name"], row["state"]) for row
                          in b.call("GET", "/v1/nodes")["data"]],
                         [("a", "silent"), ("b", "active")])
        sql(self.db, "update postrider.reservation set expires_at = now()")
        self.expect("strict", 1, 1, 2)

    def test_a_node_that_was_cut_off_starts_nothing_when_it_resumes(self):
        self.start_two()
        respond = self.start_requests_on("a")
        with self.frozen("a"):
            self.drop_lease_connection("a")
            respond()
            self.expect("fifo", 1, 1, 2)
        poll_equal(self.shares, {"a": 128, "b": 128})
        self.assertEqual(self.arrivals("fifo"), [1, 1, 2])
        self.assertEqual(self.arrivals("strict"), [1])
        sql(self.db, "update postrider.reservation set expires_at = now()")
        self.expect("strict", 1, 1, 2)

    def test_a_connection_that_is_regained_at_once_costs_nothing(self):
        self.start_two()
        respond = self.start_requests_on("a")
        epochs = "select sum(epoch) from postrider.partition"
        before = sql(self.db, epochs)
        self.drop_lease_connection("a")
        time.sleep(LONGER_THAN_THE_GRACE)
        respond()
        self.wait_until_recorded()
        self.assertEqual(self.arrivals("fifo") + self.arrivals("strict"),
                         [1, 2, 1, 2])
        self.assertEqual(sql(self.db, epochs), before)

    def test_a_setting_restores_the_wait_and_the_node_is_ready_anyway(self):
        off = "delivery.fast_takeover=off"
        self.start("a", off).kill()
        self.start("b", off)
        time.sleep(LONGER_THAN_THE_GRACE)
        self.assertEqual(self.shares(), {"a": 256})
        self.assertEqual(self.admins["b"].request("GET", "/readyz").status, 200)
        sql(self.db, """
            update postrider.node_lease set expires_at = now()
            where node = (select id from postrider.node where name = 'a')""")
        poll(lambda: self.shares() == {"b": 256})


if __name__ == "__main__":
    unittest.main()
