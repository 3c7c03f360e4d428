"""Two nodes under load, with each connection of one refused in turn."""
import os
import time
import unittest

from connection_case import REFUSAL, SETTLED, Cluster

LONG = bool(os.environ.get("POSTRIDER_LONG"))
SHORT_FORM = {"reader", "settler", "scheduler"}


class TwoNodes(Cluster):
    def refuse_one(self, name: str) -> None:
        # The owner of the first partition also has the cluster-wide duties.
        [node] = [one for one in self.nodes if one.name == self.leases()[0][0]]
        self.wait_for(lambda: name in self.connections(node), "the connection")
        logged = len(node.admin.log.read_text())
        recorded = {one for _, one in self.recorded()}
        with self.refused(node, name):
            self.wait_for_cause(node)
            self.wait_for(lambda: not node.is_ready(), "an unready node")
            self.wait_for(lambda: any(
                "no database connection" in line and REFUSAL in line
                for line in node.admin.log.read_text()[logged:].splitlines()),
                "the cause in the log")
            self.wait_for_new_deliveries()
            # Only it could have recorded these.
            if name in ("settler", "leases"):
                self.may_repeat |= self.arrivals().keys() - recorded
            if LONG:
                time.sleep(SETTLED)
                # A node without heartbeats keeps its leases until they expire.
                self.wait_for(lambda: not self.server.sql(
                    "select from postrider.partition where owner is null "
                    "or postrider.lease_expiry(partition) "
                    "< now() + interval '6 s'"), "renewed leases")
                self.assert_leases_stay()
                self.assertFalse(node.is_ready())
        self.wait_until_healthy()
        self.wait_for_new_deliveries()
        if LONG:
            self.assert_leases_stay()

    def test_each_connection_is_refused_in_turn(self) -> None:
        self.start("a", "b")
        with self.load():
            if LONG:
                time.sleep(6)  # some connections are opened by periodic work
            names = set.union(*map(self.connections, self.nodes))
            names.discard("notifications")  # readiness does not depend on it
            self.assertLessEqual(SHORT_FORM, names)
            for name in sorted(names if LONG else SHORT_FORM):
                print("refusing", name, flush=True)
                self.refuse_one(name)


if __name__ == "__main__":
    unittest.main()
