"""ensure_tenant creates a tenant in the caller's transaction."""
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
from psycopg2 import errors

from harness import migrated_database, node, poll, sql

ENSURE = "select postrider.ensure_tenant(%s, %s)"


class EnsureTenant(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db = cls.enterClassContext(migrated_database())
        cls.api, _ = cls.enterClassContext(node(cls.db))
        cls.other, _ = cls.enterClassContext(node(cls.db, "node.name=other"))

    def ensure(self, tenant, name=None):
        return sql(self.db, ENSURE, tenant, name)[0][0]

    def sign_up(self, tenant):
        connection = self.enterContext(closing(psycopg2.connect(self.db)))
        connection.cursor().execute(ENSURE, (tenant, "Café"))
        connection.cursor().execute(
            "select postrider.publish(%s, 'a.b', '{}', key => 'k')", (tenant,))
        return connection

    def events(self, tenant):
        return self.other.call("GET", f"/v1/events?tenant={tenant}")["data"]

    def test_it_commits_or_rolls_back_with_the_first_event(self):
        self.sign_up("a.b:1").rollback()
        self.assertEqual(self.api.request("GET", "/v1/tenants/a.b:1").status,
                         404)
        self.sign_up("a.b:1").commit()
        self.assertEqual(len(self.events("a.b:1")), 1)
        self.assertFalse(self.ensure("a.b:1", "Another name"))
        self.assertEqual(self.api.call("GET", "/v1/tenants/a.b:1")["name"],
                         "Café")
        [entry] = self.api.call("GET", "/v1/audit-log?tenant=a.b:1")["data"]
        self.assertEqual([entry["actor"], entry["action"]],
                         ["sql", "tenant.created"])

    def test_one_of_two_concurrent_calls_creates_it(self):
        for end, created in ("commit", False), ("rollback", True):
            with ThreadPoolExecutor() as pool, \
                    closing(self.sign_up(end)) as first:
                second = pool.submit(self.ensure, end)
                poll(lambda: sql(
                    self.db, "select 1 from pg_stat_activity "
                    "where %s = any (pg_blocking_pids(pid))",
                    first.get_backend_pid()))
                getattr(first, end)()
                self.assertEqual(second.result(), created)

    def test_errors_name_the_cause(self):
        for tenant, name, cause in [
                *((bad, None, "is not a valid id") for bad in
                  (None, "", "..", "a b", "a\n", "é", "a~deleted", "a" * 257)),
                ("postrider", None, "reserved"), ("a", "é" * 128, "name: ")]:
            self.assertRaisesRegex(errors.InvalidParameterValue, cause,
                                   self.ensure, tenant, name)

    def test_it_needs_its_own_grant(self):
        call = ("set role postrider_producer; "
                "select postrider.ensure_tenant('granted')")
        self.assertRaises(errors.InsufficientPrivilege, sql, self.db, call)
        sql(self.db, "grant execute on function postrider.ensure_tenant "
                     "to postrider_producer")
        self.assertEqual(sql(self.db, call), [(True,)])

    def test_a_reused_id_starts_empty_once_caches_have_expired(self):
        self.sign_up("reused").commit()
        [old] = self.events("reused")
        self.api.call("POST", "/v1/api-keys", {
            "name": "old", "scopes": ["read"], "tenant": "reused"})
        self.api.call("DELETE", "/v1/tenants/reused")
        move = ("update postrider.tenant_reuse "
                "set cached_until = now() + %s::interval")
        sql(self.db, move, "1 hour")
        self.assertRaises(errors.ObjectInUse, self.ensure, "reused")
        sql(self.db, move, "-1 hour")
        self.sign_up("reused").commit()
        [new] = self.events("reused")
        self.assertNotEqual(new["id"], old["id"])


if __name__ == "__main__":
    unittest.main()
