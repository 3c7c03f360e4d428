"""Real web servers get each event once, with `http2` on and off."""
import re
import unittest
from itertools import product

from harness import migrated_database, node, poll, sql
from web_servers import WebServers, publish

# Bytes and events. Several servers close a connection after 1,000 requests.
LOADS = {20: 1200, 30_000: 200, 100_000: 100}


class Http2(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db = cls.enterClassContext(migrated_database())
        cls.api, cls.admin = cls.enterClassContext(node(cls.db))

    def requests_over(self, protocol):
        return int(re.search(
            rf'client_requests_total{{protocol="{protocol}"}} (\d+)',
            self.admin.request("GET", "/metrics").body.decode())[1])

    def deliver(self, servers, name, size, ordering, http2):
        """Returns the protocols that were used."""
        count, tenant = LOADS[size], f"{name}-{size}-{ordering}-{http2}"
        self.api.call("PUT", f"/v1/tenants/{tenant}", {})
        made = self.api.call("POST", "/v1/endpoints", {
            "tenant": tenant, "types": ["*"], "ordering": ordering,
            "http2": http2, "retry": "100ms attempts=5",
            "url": f"https://127.0.0.1:{servers.port}/{tenant}"})
        self.addCleanup(self.api.call, "DELETE", f"/v1/endpoints/{made['id']}")
        before = {each: self.requests_over(each) for each in ("http1", "http2")}
        publish(self.db, tenant, size, count)
        poll(lambda: not sql(self.db, "select from postrider.delivery limit 1"))
        self.assertEqual(sql(self.db, """
            select coalesce(a.status::text, a.response), count(*)
            from postrider.any_attempt a
            join postrider.endpoint e on e.id = a.endpoint
            where e.tenant = %s group by 1""", tenant), [("200", count)])
        arrivals = [line.split()[1:]
                    for line in servers.arrivals.read_text().splitlines()
                    if line.startswith(f"/{tenant} ")]
        self.assertEqual(len(arrivals), count)
        self.assertEqual(len({id for id, _, _ in arrivals}), count)
        self.assertEqual({int(bytes) for _, _, bytes in arrivals}, {size})
        if ordering != "none":
            sequence = [int(number) for _, number, _ in arrivals]
            self.assertEqual(sequence, sorted(sequence))
        return {each for each in before
                if self.requests_over(each) > before[each]}

    def check(self, name):
        servers = self.enterContext(WebServers())
        getattr(servers, name)()
        for size, ordering in product(LOADS, ["none", "strict"]):
            with self.subTest(size=size, ordering=ordering):
                off, on = (self.deliver(servers, name, size, ordering, http2)
                           for http2 in (False, True))
                self.assertEqual(off, {"http1"})
                if size == 30_000:  # as many as fit the server's windows
                    self.assertIn("http2", on)
                else:
                    self.assertEqual(on, {"http2" if size == 20 else "http1"})

    def test_caddy(self):
        self.check("caddy")

    def test_go(self):
        self.check("go")

    def test_haproxy(self):
        self.check("haproxy")

    def test_lighttpd(self):
        self.check("lighttpd")

    def test_nginx(self):
        self.check("nginx")

    def test_node(self):
        self.check("node")

    def test_node_without_http1(self):
        servers = self.enterContext(WebServers())
        servers.node_without_http1()
        for size in reversed(LOADS):
            self.assertEqual(self.deliver(servers, "only", size, "none", True),
                             {"http2"})

    def test_tomcat(self):
        self.check("tomcat")

    def test_varnish(self):
        self.check("varnish")


if __name__ == "__main__":
    unittest.main(verbosity=2)  # names skipped cases for the summary
