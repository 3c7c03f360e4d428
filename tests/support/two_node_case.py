"""Two nodes and a receiver for a test class, and a tenant for each test."""
import json
import subprocess
import threading
import unittest
import uuid
from contextlib import closing, contextmanager

import psycopg2
from harness import (API_KEY, BINARY, TIMEOUT, environment, migrated_database,
                     node, poll, receiver, sql)


class Statuses(dict):
    """A path that maps to a semaphore is answered once for each release."""

    def get(self, path, default):
        status = super().get(path, default)
        if isinstance(status, threading.Semaphore):
            status.acquire(timeout=TIMEOUT)
            return default
        return status


class TwoNodeCase(unittest.TestCase):
    settings = ()

    @classmethod
    def setUpClass(cls):
        enter = cls.enterClassContext
        cls.db = enter(migrated_database())
        cls.statuses = Statuses()
        cls.origin, cls.received = enter(receiver(cls.statuses))
        cls.api, _ = enter(node(cls.db, "node.name=a", *cls.settings))
        cls.second, _ = enter(node(cls.db, "node.name=b", *cls.settings))
        shares = "select count(owner) from postrider.partition group by owner"
        assert poll(lambda: sql(cls.db, shares) == [(128,), (128,)])

    def setUp(self):
        self.tenant = self.new_tenant()

    def new_tenant(self, **fields):
        return self.api.call(
            "PUT", f"/v1/tenants/t{uuid.uuid4().hex}", fields)["id"]

    def endpoint(self, name="a", **fields):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "uid": name, "types": ["*"], "retry": "1h",
            "url": f"{self.origin}/{self.tenant}/{name}"} | fields)["id"]

    def respond(self, status, name="a"):
        self.statuses[f"/{self.tenant}/{name}"] = status

    def event(self, payload=0, **fields):
        return {"tenant": self.tenant, "type": "a.b",
                "payload": payload} | fields

    def publish(self, payload=0, query="", **fields):
        return self.api.request("POST", "/v1/events" + query,
                                self.event(payload, **fields))

    def requests(self, count, name="a"):
        """All of the endpoint's, once there are at least `count`."""
        def found():
            return [one for one in self.received
                    if one.path == f"/{self.tenant}/{name}"]
        poll(lambda: len(found()) >= count, lambda: f"got {len(found())}")
        return found()

    def payloads(self, count, name="a"):
        return [json.loads(one.body) for one in self.requests(count, name)]

    def deliveries(self, query=""):
        return self.api.call(
            "GET", f"/v1/deliveries?tenant={self.tenant}&{query}")["data"]

    def cli(self, *arguments, code=0, stdin=""):
        done = subprocess.run(
            [BINARY, *arguments, "--json", "--token-file", API_KEY,
             "--url", f"http://127.0.0.1:{self.api.port}"], env=environment(),
            input=stdin, capture_output=True, text=True, timeout=TIMEOUT)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout

    @contextmanager
    def producer(self):
        """A cursor of the role postrider_producer, in one transaction."""
        with closing(psycopg2.connect(self.db)) as connection, connection:
            cursor = connection.cursor()
            cursor.execute("set role postrider_producer")
            yield cursor

    @contextmanager
    def older_node(self):
        sql(self.db, """
            insert into postrider.node (id, name, version, migrations, role,
                                        lease_ms)
            values (gen_random_uuid(), 'old', '0.2.0', 80, 'api', 600000)""")
        try:
            yield
        finally:
            sql(self.db, "delete from postrider.node where name = 'old'")
