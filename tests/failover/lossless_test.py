"""A restart or a synchronous failover causes no duplicate and no gap."""
import threading
import unittest

from harness import poll
from servers import Pair
from tenant_traffic import Case, changes_seen, misbehave

TENANTS = ["ann", "bea", "cai"]


class Lossless(Case):
    def test_a_restart_and_a_synchronous_failover(self):
        pair = Pair(self, synchronous=True)
        respond = threading.Event()
        self.receiver.respond = lambda request: (
            respond.wait(50) and 204 if request.tenant == "slow"
            else misbehave(request))
        with (self.node(pair.address) as (a, admin_a),
              self.node(pair.host_list) as (b, admin_b)):
            for tenant in TENANTS:
                self.subscribe(a, tenant, "a")
                self.subscribe(a, tenant, "b", ordering="strict")
            self.subscribe(a, "slow", timeout_seconds=60)
            with self.load(1, [a, b], pair.address, TENANTS):
                self.await_more(20)
                pair.primary.stop()
                pair.primary.start()
                self.await_more(20)
                for admin in admin_a, admin_b:
                    self.assertEqual(changes_seen(admin),
                                     {"intact": 0, "lossy": 0})
                self.publish(a, "slow", "in-flight")
                self.publish(a, "slow", "prefetched")
                self.await_arrival("in-flight")
                pair.fail_over()
                # The slow request delays no other partition.
                for tenant in TENANTS:
                    self.publish(b, tenant, f"after-{tenant}")
                    self.await_arrival(f"after-{tenant}")
                respond.set()
                self.await_more(20)
            self.check_record(pair.standby, self.accepted)
            self.check_no_duplicate_or_gap()
            for admin in admin_a, admin_b:
                self.assertTrue(poll(lambda: changes_seen(admin)["intact"]))
                self.assertEqual(changes_seen(admin), {"intact": 1, "lossy": 0})

    def test_the_first_requests_after_a_restart_succeed(self):
        pair = Pair(self)
        with self.node(pair.address) as (api, _):
            self.subscribe(api, "ann")
            for number in range(4):
                self.publish(api, "ann", f"before-{number}")
                api.call("GET", "/v1/endpoints")
            self.check_record(pair.primary, self.accepted)
            pair.primary.stop()
            pair.primary.start()
            for number in range(4):
                api.call("GET", "/v1/endpoints")
                api.call("POST", "/v1/events", {
                    "tenant": "ann", "type": "a.b",
                    "payload": {"tenant": "ann", "key": f"after-{number}"}})


if __name__ == "__main__":
    unittest.main()
