"""Failed rows of a replicated outbox, which its table may no longer have."""
import signal
import unittest

from harness import sql
from postgres_server import PostgresServer
from runtime_case import OUTBOX, SourceCase


class Replication(SourceCase):
    def setUp(self):
        super().setUp()
        self.app = self.stack.enter_context(PostgresServer()).url
        sql(self.app, OUTBOX)

    def start_stream(self, **keys):
        node = self.start(self.source(kind="postgresql-replication", **keys),
                          "delivery.lease=2s", "http.timeout=1s",
                          "http.connect_timeout=1s")
        self.eventually(lambda: sql(
            self.app, "select slot_name from pg_replication_slots"),
            [("postrider_shop",)])
        return node

    def insert_and_delete(self, id, tenant):
        sql(self.app, "insert into outbox (id, tenant, type, payload) "
            "values (%s, %s, 'a.b', '[1, 2]'); "
            "delete from outbox where id = %s", id, tenant, id)

    def test_a_deleted_row_is_retried_from_its_copy_after_a_crash(self):
        self.insert({"id": "1"})
        node = self.start_stream()
        self.insert_and_delete("2", "late")
        self.insert({"id": "3"})
        self.eventually(lambda: sorted(self.events()), ["1", "3"])
        self.eventually(lambda: list(node.failures()), ["2"])
        self.eventually(lambda: "retained_wal_bytes" in node.status(), True)
        node.stop(signal.SIGKILL)
        node = self.start_stream()
        node.api.call("PUT", "/v1/tenants/late", {})
        node.api.call("POST", "/v1/sources/shop/retry", {"all": True})
        self.eventually(node.failures, {})
        self.assertEqual(sql(self.db, "select convert_from(payload, 'UTF8') "
                             "from postrider.event where tenant = 'late'"),
                         [("[1, 2]",)])
        self.assertEqual(self.pending(), ["1", "3"])

    def test_a_strict_stream_resumes_after_a_fix_or_a_discard(self):
        node = self.start_stream(strict=True)
        self.insert({"id": "1", "payload": "{"}, {"id": "2"})
        self.insert_and_delete("3", "nobody")
        self.insert({"id": "4"})
        self.eventually(lambda: list(node.failures()), ["1"])
        self.assertEqual(self.events(), [])
        sql(self.app, "update outbox set payload = '{}' where id = '1'")
        self.eventually(lambda: list(node.failures()), ["3"])
        self.assertEqual(sorted(self.events()), ["1", "2"])
        node.api.call("POST", "/v1/sources/shop/discard", {"all": True})
        self.eventually(lambda: sorted(self.events()), ["1", "2", "4"])
        self.assertEqual(node.failures(), {})


if __name__ == "__main__":
    unittest.main()
