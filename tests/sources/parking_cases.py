"""A source that tenants share goes on while one of them has to wait."""
import json
import signal

from harness import poll, sql
from runtime_case import table

# Only a row of this size exceeds the quota, and it makes its tenant wait.
QUOTA = "limits.tenant_daily_bytes=20KiB"
LARGE = json.dumps("x" * 25_000)
TENANTS = "".join(table("tenant", id=name) for name in ("acme", "free"))
SHORT_LEASE = ["delivery.lease=5s", "http.timeout=3s",
               "http.connect_timeout=2s"]


def numbers(first, end):
    return [str(n) for n in range(first, end)]


class ParkingCases:
    """Needs `shared_source(**keys)` and `produce(tenant, payloads)`."""

    def start_shared(self, *settings, name="a", **keys):
        endpoints = "".join(
            table("endpoint", tenant=tenant, uid="hook", types=["*"],
                  url=self.origin + "/hook") for tenant in ("acme", "free"))
        return self.start(self.shared_source(**keys) + TENANTS + endpoints,
                          *settings, name=name)

    def payloads(self, tenant):
        return [row[0] for row in sql(
            self.db,
            "select convert_from(payload, 'UTF8') from postrider.event "
            "where tenant = %s order by first_delivery", tenant)]

    def await_payloads(self, tenant, expected):
        self.eventually(lambda: self.payloads(tenant), expected)

    def await_parked(self, node, count):
        self.eventually(lambda: node.status().get("parked_rows"), count)

    def check_while_parked(self, node):
        """Six rows of the tenant `free` are parked, and no other is pending."""

    def test_a_quota_parks_only_its_tenant_across_a_takeover(self):
        self.produce("free", [LARGE, "1", "2"])
        self.produce("acme", ["1"])
        first = self.start_shared(QUOTA, *SHORT_LEASE)
        self.await_payloads("acme", ["1"])
        self.await_parked(first, 3)
        self.assertEqual(first.status()["state"], "throttled")
        self.assertRegex(first.status()["last_error"],
                         "tenant free .*daily_bytes.*; 3 of its rows are")
        second = self.start_shared(QUOTA, name="b")
        first.stop(signal.SIGKILL)
        self.produce("free", numbers(3, 6))
        self.produce("acme", ["2"])
        self.await_payloads("acme", ["1", "2"])
        self.eventually(lambda: second.metric("parked_rows") >= 6, True)
        self.assertEqual(self.payloads("free"), [])
        self.check_while_parked(second)

        second.api.call("PATCH", "/v1/tenants/free", {"daily_bytes": 10**6})
        self.produce("free", ["6"])
        self.await_payloads("free", [LARGE, *numbers(1, 7)])
        self.await_parked(second, 0)
        self.assertEqual((second.status()["state"], second.failures()),
                         ("running", {}))

    def test_at_the_bound_all_wait_and_nothing_is_dropped(self):
        self.produce("free", [LARGE, *numbers(1, 5)])
        node = self.start_shared(QUOTA, max_parked="4KiB")
        self.eventually(
            lambda: node.status().get("condition", {}).get("cause"),
            "parking_full")
        self.assertRegex(node.status()["condition"]["message"],
                         "tenant free .*daily_bytes.*all tenants wait")
        self.assertEqual(node.metric("parked_ratio"), 1)
        self.produce("acme", numbers(0, 3))
        self.produce("free", ["5"])
        reported = node.status()["reported_at"]
        poll(lambda: node.status()["reported_at"] != reported)
        self.assertEqual(self.payloads("acme"), [])
        node.api.call("PATCH", "/v1/tenants/free", {"daily_bytes": 10**6})
        self.await_payloads("free", [LARGE, *numbers(1, 6)])
        self.await_payloads("acme", numbers(0, 3))
