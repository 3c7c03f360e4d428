"""A node resumes TLS sessions per tenant, across its loops, until a reload."""
import resource
import signal
import unittest
from pathlib import Path

import harness
from ports import free_port


def handshakes(admin: harness.Client) -> tuple[int, int]:
    """Returns the numbers of full and resumed handshakes."""
    lines = admin.request("GET", "/metrics").body.decode().splitlines()
    values = dict(line.rsplit(" ", 1) for line in lines
                  if line.startswith("postrider_tls"))
    name = 'postrider_tls_handshakes_total{resumed="%s"}'
    return int(values[name % "false"]), int(values[name % "true"])


class ResumptionTest(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(harness.migrated_database())

    def test_scope_of_a_session(self):
        origin, received = self.enterContext(harness.receiver({}))
        # Not port 0, which makes a node replace its initial HTTP settings.
        listeners = (f"api.listen=127.0.0.1:{free_port()}",
                     f"admin.listen=127.0.0.1:{free_port()}")
        api, admin = self.enterContext(
            harness.node(self.db, "node.threads=4", *listeners))

        def deliver_to_new_endpoint(tenant):
            number = len(received)
            kind = {"tenant": tenant, "type": f"kind{number}"}
            api.call("PUT", f"/v1/tenants/{tenant}")
            api.call("POST", "/v1/endpoints",
                     {"tenant": tenant, "url": origin, "types": [kind["type"]]})
            api.call("POST", "/v1/events", kind | {"payload": {}})
            harness.poll(lambda: harness.sql(
                self.db, "select count(*) from postrider.delivery_status "
                "where state = 'succeeded'") == [(number + 1,)])

        for _ in range(8):
            deliver_to_new_endpoint("one")
        self.assertEqual(handshakes(admin), (1, 7))
        deliver_to_new_endpoint("two")
        self.assertEqual(handshakes(admin), (2, 7))
        api.process.send_signal(signal.SIGHUP)
        harness.poll(lambda: "reloaded; changed" in api.log.read_text())
        deliver_to_new_endpoint("one")
        self.assertEqual(handshakes(admin), (3, 7))

    def test_node_raises_its_descriptor_limit(self):
        before = resource.getrlimit(resource.RLIMIT_NOFILE)
        self.addCleanup(resource.setrlimit, resource.RLIMIT_NOFILE, before)
        resource.setrlimit(resource.RLIMIT_NOFILE, (512, before[1]))
        with harness.node(self.db) as (api, _):
            self.assertRegex(
                Path(f"/proc/{api.process.pid}/limits").read_text(),
                rf"Max open files +{before[1]} +{before[1]} ")


if __name__ == "__main__":
    unittest.main()
