"""docs/upgrading.md, applied to running nodes of a real release."""
import random
import re
import tempfile
import unittest
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path

from psycopg2.errors import ObjectNotInPrerequisiteState

from differences import differences
from harness import (BINARY, MASTER_KEY, TIMEOUT, database, environment, poll,
                     poll_equal, postrider, serving, sql)
from procedures import commands, shell
from release_binary import run, run_for_releases, settings, write_config
from traffic import (TENANT, TYPES, Producer, Receiver, await_events, number_of,
                     over_http, over_sql)

KINDS = ("healthy", "flaky", "healthy", "failing", "healthy", "paused",
         "rejecting")
CURRENT_SCHEMA = max(int(path.name[:4]) for path in Path(
    __file__).resolve().parents[2].glob("store/migrations/*.sql"))
MANUAL = Path(__file__).resolve().parents[2] / "docs/upgrading.md"
SECRET_HEADER = {"X-Api-Key": "test-only"}
TOMORROW = "select to_json(now() + interval '1 day')"
SCHEDULE = """select from postrider.publish('acme', 'later.on', '{}'::text,
                                            deliver_at => now() + '1 day')"""


class Node:
    """A host with a configuration file, whose service runs either binary."""

    def __init__(self, name, folder, db, old):
        self.name = name
        self.config = folder / f"{name}.toml"
        write_config(old, self.config, **settings(name),
                     shutdown={"delay": "3s"},
                     storage={"url": db, "secret_key_file": str(MASTER_KEY)})
        self.service = ExitStack()
        self.clients = None
        self.starts = 0
        self.new_settings = {}  # variables that only the new binary knows
        self.log = []

    def start(self, binary):
        self.binary = binary
        self.starts += 1
        # The User-Agent tells which process sent a request.
        self.agent = f"{self.name}/{self.starts}"
        self.api, self.admin = self.clients = self.service.enter_context(
            serving([binary, "serve", "--config", self.config], environment()
                    | (self.new_settings if binary == BINARY else {})
                    | {"POSTRIDER_HTTP__USER_AGENT": self.agent}))

    def stop(self):
        if self.clients:
            self.api.process.terminate()
            self.api.process.wait(TIMEOUT)
            self.clients = None
            self.log += self.api.log.read_text().splitlines()
        self.service.close()

    def shell(self, script):
        return shell(script, self.config.parent,
                     POSTRIDER_CONFIG=str(self.config),
                     POSTRIDER_URL=f"http://127.0.0.1:{self.api.port}",
                     POSTRIDER_ADMIN_URL=f"http://127.0.0.1:{self.admin.port}")


class RollingUpgrade(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(database())
        self.receiver = self.enterContext(Receiver())
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.nodes = [Node(name, folder, self.db, self.old) for name in "abc"]
        self.accepted_by = Counter()
        self.unused = {"tenant": TENANT, "types": ["never.published"],
                       "url": f"http://127.0.0.1:{self.receiver.server_port}/"}
        run(self.old, "migrate", "up", "--config", self.nodes[0].config)
        for node in self.nodes:
            self.addCleanup(node.stop)
            # So that the rollback needs no unpacking.
            if not self.release.includes("0.2.0"):
                node.new_settings["POSTRIDER_DELIVERY__PACK_SUCCESSES"] = "off"
        self.on_every_node(lambda node: node.start(self.old))

    def on_every_node(self, action):
        with ThreadPoolExecutor() as pool:
            list(pool.map(action, self.nodes))

    def test_three_nodes_under_load(self):
        a, b, c = self.nodes
        check, migrate, restart, confirm = commands("upgrading.md", "Procedure")
        self.create_endpoints(a.api)
        with ExitStack() as load:
            self.start_producers(load)
            self.await_every_state(a.api)
            self.dead_letter = a.api.call(
                "GET", "/v1/dead-letters")["data"][0]["id"]
            self.exercise()

            self.assertEqual(self.schema(), self.release.schema)
            a.shell(check)
            a.shell(migrate)
            self.assertEqual(self.schema(), CURRENT_SCHEMA)
            self.exercise()

            for node in self.nodes:
                self.restart(node, BINARY, restart)
                self.exercise()
            # The rollback, and the upgrade again.
            svix = self.create_svix_endpoint(a.api, "v1 svix")
            if not self.release.includes("0.3.0"):
                sql(self.db, re.search("`(update postrider.endpoint .*)`",
                                       MANUAL.read_text())[1])
            for binary in self.old, BINARY:
                self.restart(b, binary, restart)
                self.exercise()
                self.assertEqual(b.api.call("GET", svix)["signature"],
                                 self.shared_svix_signature())
            listed = a.shell(confirm)
            version = postrider("--version").strip()
            self.assertEqual(
                [("active" in line, version in line)
                 for line in listed.splitlines() if "VERSION" not in line],
                [(True, True)] * 3, listed)

            self.await_every_state(a.api)
            self.recover(a.api)
            self.check_features_work(a.api)
            self.check_integrations_work(a.api)
            a.api.call("POST", f"/v1/deliveries/{self.dead_letter}/reset")
            await_events(self.producers, 10)
        self.check_deliveries(c.api)
        self.check_logs()
        # No node took the upgrade for a restore.
        self.assertEqual(sql(self.db, "select cause from postrider.history"),
                         [("install",)])

    def schema(self):
        return sql(self.db, "select max(number) from postrider.migration")[0][0]

    def create_endpoints(self, api):
        self.key = api.call("POST", "/v1/api-keys", {
            "name": "shop", "scopes": ["ingest"]})["key"]
        api.call("PUT", f"/v1/tenants/{TENANT}", {})
        api.call("PUT", f"/v1/event-types/{TYPES[0]}", {
            "validate": "reject",
            "schema": {"type": "object", "required": ["key"], "properties": {
                "key": {"type": "string", "pattern": "^[a-z]+-[0-9]+$"}}}})
        # Spreads the endpoints over the partitions of all nodes.
        sql(self.db, "alter table postrider.endpoint alter id set increment 7")
        for type in TYPES:
            for kind in KINDS:
                self.receiver.subscribe(api, kind, type, headers=SECRET_HEADER)
        for endpoint in self.receiver.ids("paused"):
            api.call("POST", f"/v1/endpoints/{endpoint}/pause", {})

        def flaky(request):
            # The first events of one producer fail throughout the upgrade.
            fails = (request.key in [f"http-{n}" for n in range(len(TYPES))]
                     or number_of(request.key) % 7 == 6
                     and request.number("Attempt") == 0)
            return 500 if fails else 204

        self.receiver.behaviour = {
            "flaky": flaky, "failing": lambda _: 503,
            "rejecting": lambda request:
                400 if number_of(request.key) % 9 == 0 else 204}

    def balance(self):
        """A load balancer: any node whose /readyz succeeds."""
        for node in random.sample(self.nodes, len(self.nodes)):
            with suppress(OSError):
                if (clients := node.clients) and clients[1].request(
                        "GET", "/readyz").status == 200:
                    self.accepted_by[node.agent] += 1
                    return clients[0]
        raise AssertionError("no node is ready")

    def start_producers(self, stack):
        self.producers = [
            stack.enter_context(Producer(name, publish)) for name, publish in (
                ("http", over_http(self.balance, self.key)),
                ("sql", stack.enter_context(over_sql(self.db))),
                ("batch", stack.enter_context(over_sql(self.db, batch=True))))]

    def await_every_state(self, api):
        """Retries, open circuits, held deliveries and dead letters exist."""
        for kind, state in (("flaky", "retrying"), ("failing", "held"),
                            ("paused", "held"), ("rejecting", "failed")):
            for endpoint in self.receiver.ids(kind):
                path = f"/v1/deliveries?endpoint={endpoint}&state={state}"
                poll(lambda: api.call("GET", path)["data"],
                     lambda: (kind, state))

    def restart(self, node, binary, script):
        service, wait = script.split("\n", 1)
        self.assertEqual(service, "systemctl restart postrider")
        node.stop()
        node.start(binary)
        node.shell(wait)

    def exercise(self):
        """Keeps this mix of versions until each node has done every job."""
        print("running:", *("old" if node.binary == self.old else "new"
                            for node in self.nodes), "on schema", self.schema())
        since = len(self.receiver.requests)
        self.accepted_by.clear()
        self.on_every_node(lambda node: self.manage(node.api))
        await_events(self.producers, 10)

        def idle():
            sent = Counter(request.headers["User-Agent"]
                           for request in self.receiver.requests[since:])
            return [node.agent for node in self.nodes
                    if sent[node.agent] < 30
                    or self.accepted_by[node.agent] < 5]

        poll(lambda: not idle(), idle)
        new = [node for node in self.nodes if node.binary != self.old]
        if 0 < len(new) < len(self.nodes):
            if self.release.includes("0.2.0"):
                self.check_features_work(new[0].api)
            else:
                self.check_features_wait(new[0].api)
            self.create_svix_endpoint(new[0].api, self.shared_svix_signature())
            if self.release.includes("0.3.0"):
                self.check_integrations_are_shared()
            else:
                for name, response in self.try_integrations(new[0].api):
                    self.assertIn("been upgraded", str(response.body), name)

    def shared_svix_signature(self):
        """That of a Svix endpoint which the old nodes can serve."""
        return "v1 svix" if self.release.includes("0.3.0") else "v1"

    def check_integrations_are_shared(self):
        """Each version reads an endpoint of the other as that one does."""
        apis = {node.binary: node.api for node in self.nodes}
        old, new = apis[self.old], apis[BINARY]
        for writer in old, new:
            for id in self.check_integrations_work(writer):
                views = [api.call("GET", f"/v1/endpoints/{id}")
                         for api in (old, new)]
                self.assertEqual(list(differences(*views)), [])

    def check_integrations_work(self, api):
        """Returns the ids of the endpoints that it has created."""
        responses = list(self.try_integrations(api))
        for name, response in responses:
            self.assertLess(response.status, 300, (name, response.body))
            self.assertNotIn("rejected", str(response.body), name)
        return [response.json()["id"] for _, response in responses
                if response.status == 201]

    def create_svix_endpoint(self, api, signature):
        path = "/v1/endpoints/" + api.call(
            "POST", f"/api/v1/app/{TENANT}/endpoint", {
                "url": self.unused["url"],
                "filterTypes": self.unused["types"]})["id"]
        self.assertEqual(api.call("GET", path)["signature"], signature)
        return path

    def try_integrations(self, api):
        """The features that 0.3.0 added."""
        for fields in ({"method": "PUT"}, {"template": {"body": [1]}},
                       {"profile": "svix"}, {"signature": "slack"},
                       {"types": ["never/published"]}):
            yield fields, api.request("POST", "/v1/endpoints",
                                      self.unused | fields)
        for fields in {"id": "ep_" + "B" * 27}, {"id": "1", "method": "PUT"}:
            yield fields, api.request("POST", "/v1/imports", {
                "items": [{"endpoint": self.unused | fields}]})

    def check_features_work(self, api):
        for name, response in self.try_features(api):
            self.assertLess(response.status, 300, (name, response.body))
        sql(self.db, SCHEDULE)

    def check_features_wait(self, api):
        reset = api.request("POST", f"/v1/deliveries/{self.dead_letter}/reset")
        for name, response in *self.try_features(api), ("reset", reset):
            self.assertEqual((response.status, response.json().get("code")),
                             (409, "upgrade_in_progress"), name)
        self.assertRaises(ObjectNotInPrerequisiteState, sql, self.db, SCHEDULE)

    def manage(self, api):
        """Reads and writes what the other version also reads and writes."""
        for path in ("endpoints", "events", "deliveries", "attempts", "nodes",
                     "dead-letters", "dead-letters/summary", "audit-log",
                     "tenants", "api-keys", "event-types", "operations",
                     "series?metric=deliveries"):
            api.call("GET", f"/v1/{path}")
        for kind in "healthy", "failing":
            path = f"/v1/endpoints/{random.choice(self.receiver.ids(kind))}"
            api.call("PATCH", path, {"headers": SECRET_HEADER})
            api.call("GET", f"{path}/health")
            api.call("GET", f"{path}/stats")
        path = "/v1/endpoints/" + api.call("POST", "/v1/endpoints",
                                           self.unused)["id"]
        for action in "secret/rotate", "pause", "resume", "disable", "enable":
            api.call("POST", f"{path}/{action}", {})
        api.call("DELETE", path)

    def try_features(self, api):
        """Those that 0.2.0 added."""
        for fields in (
                {"ordering": "strict"}, {"order_group": "app"},
                {"ordering_key": "json:/key"}, {"commit_order": True},
                {"stream_sequence": True}, {"format": "envelope"},
                {"profile": "relay"}, {"filter": {"payload": {"a": [1]}}},
                {"batch": {}}):
            yield fields, api.request("POST", "/v1/endpoints",
                                      self.unused | fields)
        for method, path, body in (
                ("POST", f"tenants/{TENANT}/portal", {}),
                ("PUT", "sources/github", {
                    "tenant": TENANT, "provider": "github",
                    "secret": "test-only-" * 3}),
                ("PUT", "event-types/tree.grown", {"schema": {
                    "properties": {"branch": {"$ref": "#"}}}}),
                ("POST", "events", {
                    "tenant": TENANT, "type": "later.on", "payload": {},
                    "deliver_at": sql(self.db, TOMORROW)[0][0]})):
            yield path, api.request(method, f"/v1/{path}", body)

    def recover(self, api):
        self.receiver.behaviour = {}
        for endpoint in self.receiver.ids("paused"):
            api.call("POST", f"/v1/endpoints/{endpoint}/resume", {})
        # The release's backoff has grown to a minute or more by now.
        for endpoint in self.receiver.ids("failing"):
            api.call("POST", f"/v1/endpoints/{endpoint}/enable", {})

    def check_deliveries(self, api):
        accepted = {key: event for producer in self.producers
                    for key, event in producer.accepted.items()}
        # One was reset.
        dead = sum(one.status == 400 for one in self.receiver.requests) - 1
        poll_equal(lambda: api.call("GET", "/v1/dead-letters/summary")["count"],
                   dead)
        api.call("POST", "/v1/dead-letters/retry",
                 {"tenant": TENANT, "expect_count": dead})
        self.receiver.await_all(accepted)
        poll(lambda: not sql(self.db, "select from postrider.delivery"))
        self.assertEqual(
            sql(self.db, "select count(*) from postrider.any_attempt"),
            [(len(self.receiver.requests),)])
        self.receiver.check_contents(accepted)
        # The reset one is attempt 0 for the second time.
        reset = [one for one in self.receiver.requests
                 if one.headers["webhook-id"] == self.dead_letter]
        self.assertEqual([one.status for one in reset], [400, 204])
        reset[1].headers.replace_header("X-Postrider-Attempt", "1")
        self.receiver.check_no_duplicates()
        self.receiver.check_order()
        self.assertEqual({request.headers["X-Api-Key"]
                          for request in self.receiver.requests}, {"test-only"})
        print(len(accepted), "events,", len(self.receiver.requests), "requests")

    def check_logs(self):
        self.on_every_node(Node.stop)
        for node in self.nodes:
            stops = [line for line in node.log if '"msg":"stopped"' in line]
            self.assertEqual(len(stops), node.starts)
            self.assertEqual([line for line in node.log if re.search(
                '"level":"(error|critical)"|database operation failed', line)],
                [])


if __name__ == "__main__":
    run_for_releases(RollingUpgrade)
