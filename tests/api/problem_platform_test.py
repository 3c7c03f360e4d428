"""Faults of our resolver, proxy and node, and failures that look like them."""
import select
import socket
import socketserver
import threading
import time
import unittest
from contextlib import contextmanager

from harness import CLUSTER, name_of, node, poll, sql
from json_server import json_server
from name_server import NXDOMAIN, REFUSED, SERVFAIL, name_server
from own_network import isolate
from ports import free_port
from problem_case import ProblemCase


@contextmanager
def proxy_at(port):
    """Opens a tunnel to a loopback port for each CONNECT."""
    class Tunnel(socketserver.BaseRequestHandler):
        def handle(self):
            target = self.request.recv(4096).split()[1].split(b":")[1]
            with socket.create_connection(("127.0.0.1", int(target))) as far:
                self.request.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
                other = {far: self.request, self.request: far}
                while data := (end := select.select(other, [], [])[0][0]) \
                        .recv(65536):
                    other[end].sendall(data)

    class Server(socketserver.ThreadingTCPServer):
        allow_reuse_address = daemon_threads = True
        request_queue_size = 64

    with Server(("127.0.0.1", port), Tunnel) as server:
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        try:
            yield
        finally:
            server.shutdown()


class PlatformFaults(ProblemCase):
    def at(self, name, url, **fields):
        return self.own(name, url=url, **fields)

    def is_ours(self, endpoint, cause, detail):
        found = self.reaches(endpoint, state="failing", cause=cause,
                             action="check_nodes", fault="platform")
        self.assertIn(detail, found["message"])
        self.assertNotIn("receiver", found["message"] + found["remedy"])
        health = self.get("/v1/endpoints/{id}/health", endpoint)
        self.assertEqual((health["limited_by"], health["remedy"]),
                         (None, found["remedy"]))

    def stop(self):
        self.api.process.terminate()
        self.api.process.wait()

    def test_a_failing_resolver_uses_no_attempts(self):
        self.start("node.name=a", "http.connect_timeout=1s")
        host = self.enterContext(json_server(
            lambda *_: (200, {"access_token": "t"})))
        url = f"http://shop.test:{host.split(':')[1]}/"
        once = {"retry": "1h attempts=1"}
        endpoints = [
            self.at("a", url, **once),
            self.at("a", url, ordering="strict", **once),
            self.own("a", **once, auth={
                "type": "oauth2", "token_url": url, "client_id": "a",
                "client_secret": "b"})]
        self.send(type="a")
        # First nothing listens, then the server refuses, fails and is silent.
        for endpoint in endpoints:
            self.is_ours(endpoint, "platform_resolver", "node a: ")
        self.assertEqual(len(self.problems(group_by="cause")["data"]), 1)
        poll(lambda: "DNS resolver" in self.api.log.read_text())
        tested = self.api.call("POST", f"/v1/endpoints/{endpoints[0]}/test", {})
        self.assertEqual((tested["error"], tested["would_retry"]),
                         ("resolver_failure", True))
        token = self.api.call("POST", f"/v1/tenants/{self.tenant}/portal", {})
        shown = self.api.call("POST", f"/v1/endpoints/{endpoints[0]}/test", {},
                              key=token["token"])
        self.assertIn("on our side", shown["detail"])
        self.assertNotIn("on our side", tested["detail"])
        for response in REFUSED, SERVFAIL, None:
            checks = set()

            def zone(name):
                if name != "shop.test":
                    checks.add(name)
                return response

            with name_server(zone):
                poll(lambda: checks)
        self.assertEqual(self.get("/v1/attempts")["data"], [])
        with name_server(lambda name: "127.0.0.1"):
            self.assertEqual(
                sorted(one["status_code"] for one in self.attempts(3)),
                [200, 200, 204])
        poll(lambda: not self.problems()["data"])

    def test_kafkas_lookups_tell_our_resolver_from_a_tenants(self):
        self.start("http.connect_timeout=1s")
        endpoint = self.at("a", "kafka://broker.test/orders", retry="1h")
        self.send(type="a")
        self.is_ours(endpoint, "platform_resolver", "did not resolve")
        self.assertEqual(self.get("/v1/attempts")["data"], [])
        with name_server(
                lambda name: SERVFAIL if "broker" in name else NXDOMAIN):
            self.assertEqual(self.attempts()[0]["error"], "dns_unavailable")

    def test_a_tenants_name_servers_are_not_our_resolver(self):
        self.start("http.connect_timeout=1s")
        responses = {"broken": SERVFAIL, "silent": None}
        self.enterContext(name_server(
            lambda name: responses.get(name.split(".")[1], NXDOMAIN)))
        # As many as make a quiet node suspect its network.
        expected = {
            self.at("a", f"http://h{number}.{zone}.test/", retry="1h"): detail
            for number in range(5) for zone, detail in (
                ("broken", "name servers failed"),
                ("silent", "name servers failed"),
                ("missing", "host name not found"))}
        self.send(type="a")
        self.attempts(len(expected))
        for endpoint, detail in expected.items():
            found = self.reaches(endpoint, cause="errors", fault="receiver")
            self.assertIn(detail, found["message"])

    def test_only_the_node_with_the_dead_proxy_is_named(self):
        self.start("node.name=a")
        port = free_port()
        self.enterContext(node(self.db, "node.name=b",
                               f"http.proxy=http://127.0.0.1:{port}"))
        shares = "select count(owner) from postrider.partition group by owner"
        poll(lambda: sql(self.db, shares) == [(128,), (128,)])
        owners = {}
        while len(set(owners.values())) < 2:
            endpoint = self.own("a")
            owners[endpoint], = sql(self.db, """
                select n.name from postrider.endpoint e
                join postrider.partition p on p.id = e.partition
                join postrider.node n on n.id = p.owner
                order by e.id desc limit 1""")[0]
        self.send(type="a")
        cut_off = {one for one, owner in owners.items() if owner == "b"}
        for endpoint in cut_off:
            self.is_ours(endpoint, "platform_proxy",
                         "node b: cannot connect to the proxy")
        self.assertEqual({row["id"] for row in self.problems()["data"]},
                         cut_off)
        self.assertEqual(len(self.received), len(owners) - len(cut_off))

        def is_resolved():
            rows = self.problems()["data"]
            self.assertNotIn("receiver",
                             [row["condition"].get("fault") for row in rows])
            return not rows

        with proxy_at(port):
            poll(is_resolved)
        self.assertEqual(len(self.received), len(owners))

    def test_a_node_without_a_route_or_the_master_key(self):
        self.start("guard.allow=127.0.0.1/32, 198.51.100.1/32")
        locked = self.own("a")
        # These bytes name the master key.
        sql(self.db, "update postrider.endpoint_secret "
            "set sealed = overlay(sealed placing 'none' from 2)")
        unrouted = self.at("a", "http://198.51.100.1/")
        self.send(type="a")
        self.is_ours(unrouted, "platform_node", "no default route")
        self.is_ours(locked, "platform_node", "master key")
        self.assertEqual(self.get("/v1/attempts")["data"], [])

    def test_a_payload_that_cannot_be_loaded(self):
        self.start("api.max_body=2MiB")
        endpoint = self.own("a")
        self.send(type="a")
        self.attempts()
        self.act(endpoint, "pause")
        self.send(type="a", payload="x" * 1_100_000)
        self.reaches(endpoint, waiting=1)
        # The first large payload is read on a new connection.
        allow = f"alter database {name_of(self.db)} allow_connections "
        sql(CLUSTER, allow + "false")
        self.act(endpoint, "resume")
        self.is_ours(endpoint, "platform_database", "large payload")
        sql(CLUSTER, allow + "true")
        self.assertEqual([one["status_code"] for one in self.attempts(2)],
                         [204, 204])

    def test_our_fault_disables_no_endpoint_and_sheds_nothing(self):
        settings = ("health.min_outage=1s", "health.max_suspended=1m",
                    "health.cooldowns=1s", "health.on_suspended=shed")
        self.start(*settings)
        endpoints = {"adaptive": self.own("adaptive", 410),
                     "fixed": self.own("fixed", 410, health_policy="shop")}
        direct = self.at("direct", "http://localhost:{}/".format(
            self.enterContext(json_server(lambda *_: (410, ""))).split(":")[1]))
        for name in *endpoints, "direct":
            self.send(type=name)
        suspended = ("select count(*) from postrider.endpoint_health "
                     "where state = 'suspended'")
        poll(lambda: sql(self.db, suspended) == [(3,)])
        self.stop()
        # Each has 15 s left, and a delivery to be its probe.
        sql(self.db, """
            update postrider.endpoint_health
            set suspended_since = now() + '15 s'
                                  - (retire_at - suspended_since),
                retire_at = now() + '15 s', trial_at = now(),
                shedding = false""")
        port = free_port()
        self.start(*settings, f"http.proxy=http://127.0.0.1:{port}",
                   "http.no_proxy=localhost")
        for name in endpoints:
            self.send(type=name)
        self.reaches(direct, state="disabled", cause="max_suspended")
        time.sleep(2)
        for name, endpoint in endpoints.items():
            self.is_ours(endpoint, "platform_proxy", "cannot connect")
            self.send(type=name, count=3)
        poll(lambda: sql(self.db, "select count(*) from postrider."
                         "endpoint_health where retire_at > now()"
                         " and excused > '5 s'")[0][0] > 0)
        self.statuses.clear()
        with proxy_at(port):
            poll(lambda: len(self.requests("adaptive")) == 5)
            poll(lambda: len(self.requests("fixed")) > 1)
        poll(lambda: sql(self.db, "select from postrider.endpoint_health where "
                         "suspended_since is null and excused = '0'"))

    def test_downtime_disables_no_endpoint(self):
        self.start("health.min_outage=1s")
        endpoint = self.own("a", 410)
        self.send(type="a")
        self.reaches(endpoint, cause="circuit_open")
        poll(lambda: sql(self.db, "select from postrider.uptime"))
        self.stop()
        # It had a day left when the nodes were stopped for two.
        sql(self.db, """
            update postrider.endpoint_health
            set suspended_since = now() - interval '8 days',
                retire_at = now() - interval '1 day', trial_at = now();
            update postrider.uptime set seen_at = now() - interval '2 days'""")
        probes = len(self.requests("a"))
        with node(self.db, "node.role=api"):
            time.sleep(1)
        self.assertTrue(sql(self.db, "select seen_at < now() - interval '1 day'"
                            " from postrider.uptime")[0][0])
        self.enterContext(node(self.db))
        self.start()
        self.send(type="a")
        poll(lambda: len(self.requests("a")) > probes)
        poll(lambda: sql(self.db, "select from postrider.endpoint_health "
                         "where trial_at > now()"))
        self.assertEqual(sql(self.db, """
            select state, round(extract(epoch from retire_at - now()) / 3600)
            from postrider.endpoint_health"""), [("suspended", 24)])


if __name__ == "__main__":
    isolate(libc_uses_dns=True)
    unittest.main()
