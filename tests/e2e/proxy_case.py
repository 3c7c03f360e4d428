"""A node that trusts a proxy, and the client address that it records."""
import http.client
import unittest
import uuid

import harness

KEY = harness.API_KEY.read_text().strip()
PROXY = "127.0.0.1"
CLIENT = "127.0.0.9"


class ProxyCase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        db = cls.enterClassContext(harness.migrated_database())
        cls.api, _ = cls.enterClassContext(harness.node(
            db, "node.role=api", "api.max_connections_per_client=8",
            f"api.trusted_proxies={PROXY},10.0.0.0/8,fd00::/8,"
            "::ffff:172.16.0.1"))

    def connect(self, source=PROXY, port=0):
        connection = http.client.HTTPConnection(
            "127.0.0.1", port or self.api.port, harness.TIMEOUT, (source, 0))
        self.addCleanup(connection.close)
        return connection

    def create_tenant(self, connection, forwarded, key=KEY, body=b"{}"):
        connection.putrequest("PUT", f"/v1/tenants/{uuid.uuid4().hex}")
        connection.putheader("Authorization", f"Bearer {key}")
        connection.putheader("Content-Length", len(body))
        for value in forwarded:
            connection.putheader("x-Forwarded-for", value)
        connection.endheaders(body)
        response = connection.getresponse()
        response.read()
        return response.status

    def audited(self, connection, forwarded):
        self.assertEqual(self.create_tenant(connection, forwarded), 201)
        log = self.api.call("GET", "/v1/audit-log?limit=1")
        return log["data"][0]["address"]
