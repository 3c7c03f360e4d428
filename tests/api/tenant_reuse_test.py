"""A new tenant inherits nothing from a deleted tenant with the same id."""
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path

import psycopg2

from harness import migrated_database, node, poll, receiver, sql

MIGRATIONS = Path(__file__).resolve().parents[2] / "store/migrations"


def event(tenant, payload, **more):
    return {"tenant": tenant, "type": "a.b", "payload": payload, **more}


class TenantReuse(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = ExitStack()
        cls.addClassCleanup(stack.close)
        cls.db = stack.enter_context(migrated_database())
        cls.origin, _ = stack.enter_context(receiver({"/old": 400}))
        cls.api, _ = stack.enter_context(node(cls.db))

    def create(self, tenant, **settings):
        self.api.call("PUT", f"/v1/tenants/{tenant}", settings)

    def delete(self, tenant):
        self.api.call("DELETE", f"/v1/tenants/{tenant}?endpoints=delete")

    def key_of(self, tenant):
        return self.api.call("POST", "/v1/api-keys", {
            "tenant": tenant, "scopes": ["ingest", "manage"]})["key"]

    def add_endpoint(self, tenant, key, path):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": tenant, "uid": "hook", "url": self.origin + path,
            "types": ["*"]}, key=key, idempotency_key="same")["id"]

    def use_and_delete(self, tenant):
        """Returns the deleted tenant's API key and the paths of its history."""
        self.create(tenant)
        key = self.key_of(tenant)
        self.add_endpoint(tenant, key, "/old")
        sent = self.api.call("POST", "/v1/events", event(tenant, 1, id="k1"))
        attempt, = poll(
            lambda: self.api.call("GET", "/v1/attempts", key=key)["data"])
        replay = self.api.call("POST", "/v1/replays", {"filter": {}}, key=key)
        sql(self.db, "insert into postrider.tally "
            "values (%s, 0, now() - interval '1 hour', '{7}')", tenant)
        self.delete(tenant)
        return key, [f"/v1/events/{sent['id']}",
                     f"/v1/events/{sent['id']}/payload",
                     f"/v1/attempts/{attempt['id']}",
                     f"/v1/deliveries/{attempt['delivery']}",
                     f"/v1/operations/{replay['id']}"]

    def check_inherits_nothing(self, tenant, old_key, history):
        key = self.key_of(tenant)

        def status(path, key=key):
            return self.api.request("GET", path, key=key).status

        for path in history:
            self.assertEqual(status(path), 404, path)
            self.assertEqual(status(path, key=""), 200, path)
        self.assertEqual(self.api.call("GET", history[0])["tenant"],
                         f"{tenant}~deleted")
        self.assertEqual(status("/v1/events/k1"), 404)
        self.assertEqual(status("/v1/audit-log"), 403)
        self.assertEqual(status("/v1/events", key=old_key), 401)
        for path in ("/v1/events", "/v1/deliveries", "/v1/attempts",
                     "/v1/dead-letters", "/v1/operations", "/v1/endpoints",
                     f"/api/v1/app/{tenant}/msg"):
            self.assertEqual(self.api.call("GET", path, key=key)["data"], [])
        self.assertEqual(sql(
            self.db, "select from postrider.tally where tenant = %s", tenant),
            [])
        self.add_endpoint(tenant, key, "/new")
        sent = self.api.request("POST", "/v1/events", event(tenant, 2, id="k1"))
        self.assertEqual(sent.status, 201)
        self.assertEqual(
            self.api.call("GET", "/v1/events/k1/payload", key=key), 2)
        replay = self.api.call("POST", "/v1/replays", {
            "filter": {"status": "missing"}}, key=key)
        self.assertEqual(replay["total"], 0)

    def test_every_way_to_create_a_tenant(self):
        call = self.api.call
        for tenant, create in {
            "native": self.create,
            "post": lambda id: call("POST", "/api/v1/app",
                                    {"name": "A", "uid": id}),
            "put": lambda id: call("PUT", f"/api/v1/app/{id}", {"name": "A"}),
            # Also what a node of an older version does.
            "sql": lambda id: sql(
                self.db, "insert into postrider.tenant (id) values (%s)", id),
        }.items():
            with self.subTest(tenant):
                old = self.use_and_delete(tenant)
                create(tenant)
                self.check_inherits_nothing(tenant, *old)

    def test_an_id_reused_before_the_upgrade(self):
        old = self.use_and_delete("earlier")
        # Without the trigger.
        sql(self.db, "set session_replication_role = replica; "
            "insert into postrider.tenant (id) values ('earlier')")
        backfill, = MIGRATIONS.glob("*_tenant_reuse_backfill.sql")
        sql(self.db, backfill.read_text())
        self.check_inherits_nothing("earlier", *old)
        # What the new tenant has stored is not touched.
        sql(self.db, backfill.read_text())
        self.assertEqual(
            self.api.call("GET", "/v1/events/k1/payload?tenant=earlier"), 2)

    def events_of(self, tenant):
        return self.api.call("GET", f"/v1/events?tenant={tenant}")["data"]

    def test_events_that_outlived_the_audit_log(self):
        self.create("quiet")
        self.api.call("POST", "/v1/events", event("quiet", 1))
        self.delete("quiet")
        sql(self.db, "delete from postrider.audit_log")
        self.create("quiet")
        self.assertEqual(self.events_of("quiet"), [])
        self.assertEqual(len(self.events_of("quiet~deleted")), 1)

    def test_statistics_that_are_being_stored_during_the_reuse(self):
        def waiting():
            return len(sql(self.db, """
                select from pg_stat_activity
                where datname = current_database()
                  and wait_event = 'advisory'"""))

        self.create("busy")
        self.add_endpoint("busy", self.key_of("busy"), "/")
        with ThreadPoolExecutor() as pool, closing(
                psycopg2.connect(self.db)) as gate:
            gate.cursor().execute("select pg_advisory_xact_lock(1)")
            sql(self.db, """
                create function gate() returns trigger language plpgsql as $$
                begin
                  set local lock_timeout = 0;
                  perform pg_advisory_xact_lock(1);
                  return new;
                end $$;
                create trigger gate before insert on postrider.tally
                for each row when (new.tenant = 'busy')
                execute function gate()""")
            self.addCleanup(sql, self.db, "drop function gate cascade")
            self.api.call("POST", "/v1/events", event("busy", 1))
            poll(waiting)
            self.delete("busy")
            created = pool.submit(
                sql, self.db, "insert into postrider.tenant values ('busy')")
            poll(lambda: created.done() or waiting() == 2)
        created.result()
        # The lock waits for the node's transaction.
        self.assertEqual(sql(self.db, """lock postrider.tally;
            select from postrider.tally where tenant = 'busy'"""), [])

    def test_an_event_that_commits_after_the_reuse(self):
        self.create("late")
        with closing(psycopg2.connect(self.db)) as producer:
            producer.cursor().execute(
                "select postrider.publish('late', 'a.b', '{}'::text)")
            self.delete("late")
            self.create("late")
            producer.commit()
        self.assertEqual(self.events_of("late"), [])

    def test_a_long_cleanup_continues_with_the_next_request(self):
        sql(self.db, """
            insert into postrider.event_key (tenant, key, event, fingerprint)
            select 'big', n, gen_random_uuid(), ''
            from generate_series(1, 5001) as n;
            create function slow() returns trigger language plpgsql
            as 'begin perform pg_sleep(2); return null; end';
            create trigger slow after delete on postrider.event_key
            execute function slow()""")
        refused = self.api.request("PUT", "/v1/tenants/big", {})
        sql(self.db, "drop function slow cascade")
        self.assertEqual(refused.status, 409)
        self.assertEqual(refused.json()["code"], "tenant_cleanup")
        self.create("big")
        self.assertEqual(sql(
            self.db, "select from postrider.event_key where tenant = 'big'"),
            [])

    def test_nodes_forget_keys_and_quotas(self):
        def send(api):
            return api.request("POST", "/v1/events",
                               event("limited", "x" * 60)).status

        self.create("limited", daily_bytes=100)
        key = self.key_of("limited")
        with node(self.db, "node.name=second") as (other, _):
            for api in self.api, other:
                poll(lambda: send(api) == 429)
            other.call("GET", "/v1/events", key=key)
            self.delete("limited")
            self.create("limited", daily_bytes=100)
            self.assertEqual(
                other.request("GET", "/v1/events", key=key).status, 401)
            poll(lambda: send(other) == 201)
        self.delete("limited")
        self.create("limited", daily_bytes=100)
        self.assertEqual(send(self.api), 201)


if __name__ == "__main__":
    unittest.main()
