"""Nodes that lose a database connection and are refused a new one.

Each node has its own role. Changing that role's password leaves the node its
other connections.
"""
import json
import threading
import time
import unittest
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import harness
from postgres_server import PostgresServer

REFUSAL = "password authentication failed"
TENANTS = ("red", "green", "blue")
HEARTBEAT = 0.3
SETTINGS = ("delivery.lease=8s", f"delivery.heartbeat={HEARTBEAT * 1000:.0f}ms",
            "http.timeout=4s", "http.connect_timeout=4s", "retention.every=1s",
            # A second would open only once two queries overlap, which may be
            # while logins are refused.
            "storage.query_connections=1")
# Long enough for a node to have given up its leases, if it were going to.
SETTLED = 10 * HEARTBEAT

# The users of a shared connection, which has the name of the latest.
SHARING = ({"health", "sampler"},
           {"scheduler", "replayer", "retention", "tallies", "notifications"})

Delivery = tuple[str, int]  # the receiver's path and the event's number


def with_sharers(names: set[str]) -> set[str]:
    return names.union(*(users for users in SHARING if users & names))


class Node:
    def __init__(self, name: str, api: harness.Client,
                 admin: harness.Client) -> None:
        self.name, self.api, self.admin = name, api, admin

    def is_ready(self) -> bool:
        return self.admin.request("GET", "/readyz").status == 200

    def missing(self) -> str:
        checks = self.admin.request("GET", "/readyz").json()["checks"]
        return "".join(check.get("detail", "") for check in checks
                       if check["name"] == "connections")


class Cluster(unittest.TestCase):
    def setUp(self) -> None:
        self.server = self.enterContext(PostgresServer("fsync=off"))
        self.server.sql("""
            create role postrider_producer;
            create role owner login password 'right';
            create role a login password 'right' in role owner;
            create role b login password 'right' in role owner;
            alter database postgres owner to owner""")
        harness.postrider("migrate", "up", db=self.url("owner"))
        self.origin, self.received = self.enterContext(harness.receiver({}))
        self.nodes: list[Node] = []
        self.accepted: dict[int, str] = {}
        self.may_repeat: set[Delivery] = set()

    def url(self, role: str) -> str:
        return self.server.url_of("postgres", f"{role}:right")

    def wait_for(self, condition: Callable[[], Any], what: str) -> None:
        self.assertTrue(harness.poll(condition), what)

    def start(self, *names: str) -> list[Node]:
        for name in names:
            self.nodes.append(Node(name, *self.enterContext(harness.node(
                self.url(name), f"node.name={name}", *SETTINGS))))
        for tenant in TENANTS:
            self.nodes[0].api.call("PUT", f"/v1/tenants/{tenant}", {})
        # Consecutive endpoints go to different nodes.
        for path, numbered in (("plain", False), ("numbered", True)):
            for tenant in TENANTS:
                self.nodes[0].api.call("POST", "/v1/endpoints", {
                    "tenant": tenant, "url": f"{self.origin}/{tenant}/{path}",
                    "types": ["*"], "stream_sequence": numbered})
        self.wait_until_healthy()
        return self.nodes

    def leases(self) -> list[tuple[str, int]]:
        """The owner and epoch of each partition."""
        return self.server.sql("""
            select n.name, p.epoch from postrider.partition p
            left join postrider.node n on n.id = p.owner order by p.id""")

    def wait_until_healthy(self) -> None:
        even = {node.name: 256 // len(self.nodes) for node in self.nodes}
        self.wait_for(
            lambda: Counter(owner for owner, _ in self.leases()) == even
            and all(node.is_ready() and not node.missing()
                    for node in self.nodes), "ready nodes with even shares")

    def connections(self, node: Node) -> set[str]:
        return with_sharers({
            name.removeprefix("postrider ") for name, in self.server.sql(
                "select application_name from pg_stat_activity "
                "where usename = %s and application_name <> ''", node.name)})

    @contextmanager
    def refused(self, node: Node, *names: str) -> Iterator[None]:
        def terminate() -> None:
            self.server.sql(
                "select pg_terminate_backend(pid) from pg_stat_activity "
                "where usename = %s and application_name = any (%s)",
                node.name,
                [f"postrider {name}" for name in with_sharers(set(names))])

        # A login that began with the old password gets its name only later.
        def terminate_latecomers() -> None:
            while not stop.wait(0.5):
                terminate()

        stop = threading.Event()
        watcher = threading.Thread(target=terminate_latecomers)
        self.server.sql(f"alter role {node.name} password 'rotated'")
        watcher.start()
        try:
            terminate()
            yield
        finally:
            stop.set()
            watcher.join()
            self.server.sql(f"alter role {node.name} password 'right'")

    def publish(self, number: int) -> None:
        """Tries the nodes in turn, as a producer behind a load balancer."""
        tenant = TENANTS[number % len(TENANTS)]
        first = number % len(self.nodes)
        event = {"tenant": tenant, "type": "ping", "id": f"e{number}",
                 "payload": {"tenant": tenant, "n": number}}
        self.wait_for(lambda: any(
            node.api.request("POST", "/v1/events", event).status < 300
            for node in self.nodes[first:] + self.nodes[:first]), "acceptance")
        self.accepted[number] = tenant
        self.nodes[first].api.request("GET", "/v1/tenants")

    @contextmanager
    def load(self) -> Iterator[None]:
        """Publishes throughout, and then checks what became of the events."""
        stop, errors = threading.Event(), []

        def produce() -> None:
            try:
                while not stop.wait(0.05):
                    self.publish(len(self.accepted))
            except Exception as error:
                errors.append(error)

        producer = threading.Thread(target=produce)
        producer.start()
        try:
            self.wait_for_new_deliveries()
            yield
        finally:
            stop.set()
            producer.join()
        self.assertEqual(errors, [])
        self.check_against_the_record()

    def arrivals(self) -> Counter[Delivery]:
        return Counter((one.path, json.loads(one.body)["n"])
                       for one in list(self.received))

    def recorded(self) -> list[tuple[str, Delivery]]:
        """The successes in the database, each with its event's tenant."""
        return [(tenant, (url.removeprefix(self.origin), number))
                for tenant, url, number in self.server.sql("""
            select e.tenant, p.url,
                   (convert_from(e.payload, 'UTF8')::json ->> 'n')::int
            from postrider.any_attempt a
            join postrider.event e on e.id = a.event
            join postrider.endpoint p on p.id = a.endpoint
            where a.outcome = 'succeeded'""")]

    def wait_for_new_deliveries(self) -> None:
        first = len(self.accepted) + 1
        self.wait_for(
            lambda: len({path for _, (path, number) in self.recorded()
                         if number >= first}) == 2 * len(TENANTS),
            "a new success for every endpoint")

    def check_against_the_record(self) -> None:
        self.wait_for(lambda: not self.server.sql("table postrider.delivery"),
                      "an empty queue")
        arrivals, recorded = self.arrivals(), self.recorded()
        for tenant in TENANTS:
            expected = sorted(
                (f"/{tenant}/{path}", number) for path in ("plain", "numbered")
                for number, owner in self.accepted.items() if owner == tenant)
            self.assertEqual(sorted(one for owner, one in recorded
                                    if owner == tenant), expected)
            self.assertEqual(sorted(one for one in arrivals
                                    if one[0].startswith(f"/{tenant}/")),
                             expected)
        self.assertEqual(
            {one: count for one, count in arrivals.items()
             if count > (2 if one in self.may_repeat else 1)}, {})
        self.assertEqual(self.server.sql(
            "select from postrider.any_attempt where outcome <> 'succeeded'"),
            [])

    def assert_leases_stay(self) -> None:
        before = self.leases()
        time.sleep(SETTLED)
        self.assertEqual(self.leases(), before)

    def wait_for_cause(self, node: Node) -> None:
        self.wait_for(lambda: REFUSAL in node.missing(), "the cause in /readyz")

    def refused_logins(self) -> int:
        return self.server.log.read_text().count(REFUSAL)
