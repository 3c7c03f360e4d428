"""A tenant's share of the memory for endpoints' settings and event headers."""
import json
import socket
import unittest

from harness import poll, poll_equal, receiver, sql
from node_case import NodeCase

MIB = 1 << 20
QUOTA = 100 * MIB


def headers(count, letter="v"):
    return {f"x-{i}": letter * 4096 for i in range(count)}


class LargeHeaders(NodeCase):
    settings = ("delivery.window_bytes=4MiB",)

    @classmethod
    def setUpClass(cls):
        cls.origin, cls.received = cls.enterClassContext(receiver({}))
        super().setUpClass()

    def create(self, name, **fields):
        return self.api.request("POST", "/v1/endpoints", {
            "tenant": self.tenant, "types": ["*"], "uid": name,
            "url": f"{self.origin}/{self.tenant}/{name}", **fields})

    def path_of(self, name, **fields):
        return f"/v1/endpoints/{self.create(name, **fields).json()['id']}"

    def publish_in_sql(self, counts):
        """In one transaction, so that one read finds them all."""
        sql(self.db, """
            select postrider.publish(%s, 'a.b', (n - 1)::text, headers => h)
            from unnest(%s::jsonb[]) with ordinality as given(h, n)""",
            self.tenant, [json.dumps(headers(count)) for count in counts])

    def arrived(self, name):
        """Each request's payload and its number of large headers."""
        return [(int(one.body),
                 sum(len(value) == 4096 for value in one.headers.values()))
                for one in list(self.received)
                if one.path == f"/{self.tenant}/{name}"]

    def set_size(self, name, size):
        sql(self.db, "update postrider.endpoint set settings_size = %s "
            "where tenant = %s and uid = %s", size, self.tenant, name)

    def assert_over_quota(self, response):
        self.assertEqual((response.status, response.json().get("code")),
                         (409, "tenant_quota"))
        self.assertIn("100 MiB of endpoint settings", response.json()["detail"])

    def test_settings_may_not_grow_beyond_the_quota(self):
        filler = self.path_of("filler")
        self.set_size("filler", QUOTA - 10_000)
        first = self.path_of("first", headers=headers(2))
        self.assert_over_quota(self.create("second", headers=headers(1)))
        self.assert_over_quota(
            self.create("second", headers={"Authorization": "v" * 1000}))
        self.assert_over_quota(
            self.create("second", template={"body": [1] * 50}))
        self.assert_over_quota(
            self.api.request("PATCH", first, {"headers": headers(3)}))
        self.assert_over_quota(self.api.request(
            "PUT", f"/api/v1/app/{self.tenant}/endpoint/first/headers",
            {"headers": headers(3)}))

        self.set_size("filler", 2 * QUOTA)
        self.set_size("first", None)  # as after the upgrade
        self.api.call("PATCH", first, {"headers": headers(2, "w")})
        self.api.call("PATCH", first, {"rate": 5})
        self.assertEqual(self.create("small").status, 201)
        self.assertEqual(self.create("other", tenant=self.new_tenant(),
                                     headers=headers(1)).status, 201)

        self.api.call("DELETE", filler)
        self.assertEqual(self.create("second", headers=headers(1)).status, 201)

    def test_endpoints_that_take_several_reads_keep_their_order(self):
        names = [f"e{i}" for i in range(6)]
        for name in names:
            self.create(name, headers=headers(1),
                        ordering="strict" if name < "e2" else "fifo")
            self.set_size(name, MIB)
        self.publish_in_sql([0, 0, 0])
        for name in names:
            poll_equal(lambda name=name: self.arrived(name),
                       [(0, 1), (1, 1), (2, 1)])

    def test_events_that_take_several_reads_keep_their_order(self):
        self.create("fifo")
        self.create("strict", ordering="strict", stream_sequence=True)
        paused = self.path_of("paused")
        self.api.call("POST", f"{paused}/pause", {})
        counts = [0] * 4 + [50] * 20 + [0, 1, 50, 0]
        self.publish_in_sql(counts)
        self.api.call("POST", f"{paused}/resume", {})
        for name in ("fifo", "strict", "paused"):
            poll_equal(lambda name=name: self.arrived(name),
                       list(enumerate(counts)))

    def test_headers_count_in_the_prefetch_buffer(self):
        def buffered():
            metrics = self.admin.request("GET", "/metrics").body.decode()
            return next(float(line.split()[1]) for line in metrics.splitlines()
                        if line.startswith("postrider_window_bytes"))

        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        url = f"https://127.0.0.1:{silent.getsockname()[1]}/"
        for i in range(10):
            self.addCleanup(self.api.call, "DELETE",
                            self.path_of(f"e{i}", url=url))
        self.publish_in_sql([50] * 4)
        poll(lambda: buffered() > 2 * MIB)

        self.tenant = self.new_tenant()
        self.create("quiet")
        self.publish_in_sql([10])
        poll_equal(lambda: self.arrived("quiet"), [(0, 10)])
        self.assertLess(buffered(), 3.1 * MIB)


if __name__ == "__main__":
    unittest.main()
