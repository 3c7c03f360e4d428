"""A tenant's share of the query connections and of the API's memory."""
import http.client
import json
import select
import socket
import unittest
from contextlib import closing, contextmanager

import harness
import psycopg2
from harness import TIMEOUT, poll, poll_equal, sql

MIB = 1 << 20
KEY = harness.API_KEY.read_text().strip()
BATCH = "POST /v1/events/batch"


def status_of(connection):
    with connection.makefile("rb") as stream:
        return int(stream.readline().split()[1])


def answered(connections):
    return select.select(connections, [], [], 0)[0]


class SharesCase(unittest.TestCase):
    settings: tuple[str, ...] = ()

    @classmethod
    def setUpClass(cls):
        cls.db = cls.enterClassContext(harness.migrated_database())
        cls.api, _ = cls.enterClassContext(
            harness.node(cls.db, "node.role=api", *cls.settings))

    def portal(self, tenant):
        """Returns a token that has been used once."""
        self.api.call("PUT", f"/v1/tenants/{tenant}", {})
        link = self.api.call("POST", f"/v1/tenants/{tenant}/portal", {})
        self.api.call("GET", "/v1/session", key=link["token"])
        return link["token"]

    def start(self, route, body=b"", key=KEY, headers=""):
        """Sends a request and returns its connection, with nothing read."""
        connection = self.enterContext(socket.create_connection(
            ("127.0.0.1", self.api.port), TIMEOUT))
        headers = headers or f"Content-Length: {len(body)}"
        connection.sendall(
            f"{route} HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer {key}\r\n"
            f"{headers}\r\n\r\n".encode() + body)
        return connection


class Shares(SharesCase):
    settings = ("storage.query_queue=40", "api.max_buffered_bytes=16MiB",
                "ingest.timeout=60s")

    @contextmanager
    def holding(self, statement):
        with closing(psycopg2.connect(self.db)) as blocker:
            blocker.cursor().execute(statement)
            yield
        poll_equal(self.blocked, 0)

    def blocked(self):
        return len(sql(self.db, "select from pg_stat_activity where datname = "
                       "current_database() and wait_event_type = 'Lock'"))

    def test_searches_leave_a_connection_and_room_in_the_queue(self):
        quiet = self.portal("quiet")
        tokens = [self.portal(f"searching{i}") for i in range(4)]
        searches = []
        with self.holding("lock table postrider.event"):
            for token in tokens:
                own = [self.start("POST /v1/events/search", b'{"text":"x"}',
                                  token) for _ in range(13)]
                poll(lambda own=own: answered(own))
                searches += own
            poll_equal(self.blocked, 1)
            self.api.call("GET", "/v1/event-types", key=quiet)
            self.assertEqual(self.blocked(), 1)
        responses = [http.client.HTTPResponse(one) for one in searches]
        for response in responses:
            self.enterContext(response).begin()
        self.assertEqual({one.status for one in responses}, {200, 503})
        self.assertTrue(any(b"requests of this tenant" in one.read()
                            for one in responses))

    def test_keys_are_looked_up_while_all_connections_are_busy(self):
        tokens = [self.portal(f"listing{i}") for i in range(2)]
        self.api.call("POST", "/v1/events",
                      {"tenant": "listing0", "type": "a", "payload": 1})
        key = self.api.call("POST", "/v1/api-keys", {"scopes": ["ingest"]})
        with self.holding("lock table postrider.event"):
            lists = [self.start("GET /v1/events", key=one) for one in tokens]
            poll_equal(self.blocked, 2)
            self.assertEqual(
                self.api.request("GET", "/nowhere", key=key["key"]).status, 404)
            self.assertEqual(answered(lists), [])

    def test_a_tenants_backlog_leaves_the_platforms_key_its_buffer(self):
        self.portal("backlog")
        batch = json.dumps([{"tenant": "backlog", "type": "a", "id": "k",
                             "payload": 1}]).encode().rjust(4 * MIB)
        with self.holding(
                "select postrider.publish('backlog', 'a', '1'::jsonb, 'k')"):
            waiting = [self.start(BATCH, batch) for _ in range(3)]
            refused, = poll(lambda: answered(waiting))
            self.assertEqual(status_of(refused), 503)
            waiting.remove(refused)

            def is_admitted():
                with self.start(BATCH, headers=f"Content-Length: {MIB}\r\n"
                                "Expect: 100-continue") as upload:
                    return status_of(upload) == 100
            poll(is_admitted)
            self.assertEqual(answered(waiting), [])
        self.assertEqual([status_of(one) for one in waiting], [200, 200])

    def test_too_many_events_are_refused_before_the_rest_is_parsed(self):
        for body, status in (
                (b"[" + b"{}," * 1001 + b"not JSON", 413),
                (b"[" + b"{}," * 1000 + b"{}]", 413),
                (b"[" + b"{}," * 999 + b"{}]", 200),
                # Without its first brace, this looks like many items.
                (b"[" + b'"a":1,' * 600 + b'"a":1}]', 400),
                (b'[{"a":"\\', 400), (b"[[", 400), (b'["', 400)):
            with self.subTest(body=body[-12:]):
                self.assertEqual(status_of(self.start(BATCH, body)), status)


class LargeBodies(SharesCase):
    settings = ("api.max_body=16MiB",)

    def test_unread_responses_use_up_only_their_tenants_share(self):
        tokens, paths = {}, {}
        for tenant in "slow", "other":
            tokens[tenant] = self.portal(tenant)
            event = self.api.call("POST", "/v1/events", {
                "tenant": tenant, "type": "a", "payload": "x" * 12 * MIB})
            paths[tenant] = f"GET /v1/events/{event['id']}/payload"

        def download(tenant):
            connection = self.start(paths[tenant], key=tokens[tenant])
            response = self.enterContext(http.client.HTTPResponse(connection))
            response.begin()
            return response

        unread = [download("slow") for _ in range(3)]
        self.assertEqual([one.status for one in unread], [200, 200, 503])
        self.assertEqual(len(download("other").read()), 12 * MIB + 2)
        unread[0].read()
        poll(lambda: download("slow").status == 200)

    def test_a_schema_is_not_applied_to_over_a_million_values(self):
        self.portal("values")
        self.api.call("PUT", "/v1/event-types/list",
                      {"schema": {"type": "array"}, "validate": "reject"})
        for payload, status in ([0] * 1_000_001, 422), ([",[" * MIB], 201):
            self.assertEqual(self.api.request("POST", "/v1/events", {
                "tenant": "values", "type": "list", "payload": payload}).status,
                status)


if __name__ == "__main__":
    unittest.main()
