"""A node with an ordinary role, in a database that others configure and use."""
import json
import unittest
from contextlib import closing, contextmanager

from fixtures import (EVENT, endpoint, install, metric, owned_database,
                      transaction, value)
from harness import node, poll, receiver, sql

# Each setting's default for the node's role, and what the node must use.
SETTINGS = {
    "default_transaction_isolation": ("serializable", "read committed"),
    "datestyle": ("German, DMY", "ISO, MDY"),
    "intervalstyle": ("sql_standard", "postgres"),
    "timezone": ("Pacific/Kiritimati", "UTC"),
    "bytea_output": ("escape", "hex"),
    "client_encoding": ("LATIN1", "UTF8"),
    "standard_conforming_strings": ("off", "on"),
    "extra_float_digits": ("-10", "1"),
    "array_nulls": ("off", "on"),
    "transform_null_equals": ("on", "off"),
    "quote_all_identifiers": ("on", "off"),
    "client_min_messages": ("error", "warning"),
    "jit": ("on", "off"),
    "exit_on_error": ("on", "off"),
    "idle_session_timeout": ("20s", "0"),
    "lock_timeout": ("20s", "5s"),
}


class SharedDatabase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db, owner = cls.enterClassContext(owned_database())
        cls.role = value(owner, "select current_user")
        for name, (default, _) in SETTINGS.items():
            sql(cls.db, f"alter role {cls.role} set {name} = %s", default)
        sql(cls.db, f"""
            alter role {cls.role} set search_path = public, pg_catalog;
            create function public.now() returns timestamptz language plpgsql
              as $$ begin raise 'search_path is not pinned'; end $$""")
        install(owner)
        origin, cls.received = cls.enterClassContext(receiver({}))
        cls.api, cls.admin = cls.enterClassContext(node(owner))
        cls.endpoint = endpoint(origin)
        cls.api.call("POST", "/v1/endpoints", cls.endpoint)

    @contextmanager
    def changed(self, change, undo):
        sql(self.db, change)
        try:
            yield
        finally:
            sql(self.db, undo)

    def revoked(self, privilege):
        return self.changed(f"revoke {privilege} from {self.role}",
                            f"grant {privilege} to {self.role}")

    def checks(self):
        body = self.admin.request("GET", "/readyz").json()
        return {check["name"]: check for check in body["checks"]}

    def assert_reported(self, cause):
        self.assertTrue(poll(lambda: cause in self.admin.log.read_text()))
        self.assertTrue(self.checks()["storage"]["ok"])
        self.assertEqual(metric(self.admin, "postrider_storage_up"), 1)
        self.assertGreater(metric(
            self.admin, "postrider_storage_rejected_statements_total"), 0)

    def assert_fails(self, cause, *request):
        response = self.api.request(*request)
        self.assertEqual(response.status, 500, response.body)
        self.assertNotIn(cause, response.body.decode())
        self.assert_reported(cause)

    def test_settings_are_pinned(self):
        with self.changed("""
                create table seen (source text, name text, setting text);
                create function observe() returns trigger
                language plpgsql security definer as $$ begin
                  insert into public.seen
                  select tg_table_name, lower(name), current_setting(name)
                  from pg_settings;
                  return null;
                end $$;""" + "".join(
                f"create trigger observe after insert on postrider.{table} "
                "execute function observe(); commit;"
                for table in ("event", "attempt", "tenant")),
                "drop function observe cascade"):
            self.api.call("PUT", "/v1/tenants/other", {})
            self.api.call("POST", "/v1/events", EVENT)
            self.assertTrue(poll(lambda: sql(
                self.db, "select 1 from seen where source = 'attempt'")))
        self.assertEqual(json.loads(self.received[0].body), EVENT["payload"])
        self.assertCountEqual(
            sql(self.db, "select distinct * from seen where name = any (%s)",
                list(SETTINGS)),
            [(table, name, pinned) for table in ("event", "attempt", "tenant")
             for name, (_, pinned) in SETTINGS.items()])

    def test_missing_privilege(self):
        with self.revoked("insert on postrider.event"):
            self.assert_fails("permission denied for table event",
                              "POST", "/v1/events", EVENT)

    def test_missing_table(self):
        with self.changed("alter table postrider.audit_log rename to moved",
                          "alter table postrider.moved rename to audit_log"):
            self.assert_fails("SQLSTATE 42P01", "GET", "/v1/audit-log")

    def test_foreign_constraint(self):
        alter = "alter table postrider.endpoint "
        with self.changed(
                alter + "add constraint change_freeze check (false) not valid",
                alter + "drop constraint change_freeze"):
            self.assert_fails("change_freeze",
                              "POST", "/v1/endpoints", self.endpoint)

    def test_rejected_outcomes_are_recorded_after_the_fix(self):
        origin, received = self.enterContext(receiver({}))
        self.api.call("PUT", "/v1/tenants/frozen", {})
        self.api.call("POST", "/v1/endpoints",
                      endpoint(origin) | {"tenant": "frozen"})
        alter = "alter table postrider.attempt "
        with self.changed(
                alter + "add constraint frozen check (false) not valid",
                alter + "drop constraint frozen"):
            self.api.call("POST", "/v1/events/batch",
                          [EVENT | {"tenant": "frozen"}] * 50)
            self.assert_reported("cannot be recorded")
        self.assertTrue(
            poll(lambda: not sql(self.db, "table postrider.delivery")))
        self.assertEqual(len(received), 50)

    def test_missing_replica_identity(self):
        with self.changed(
                """alter table postrider.tenant replica identity nothing;
                   create publication tenants for table postrider.tenant""",
                "drop publication tenants"):
            self.assert_fails("replica identity",
                              "PUT", "/v1/tenants/acme", {"name": "Acme"})

    def test_readiness_names_the_error_that_stops_delivery(self):
        for table in "delivery", "node":
            with self.revoked(f"select on postrider.{table}"):
                cause = f"permission denied for table {table}"
                self.assertTrue(poll(lambda: cause in self.checks()[
                    "statements"].get("detail", "")))
                self.assert_reported(cause)
            self.assertTrue(poll(
                lambda: self.admin.request("GET", "/readyz").status == 200))

    def test_snapshot_of_another_role_is_measured(self):
        age = "postrider_database_oldest_snapshot_age_seconds"
        with closing(transaction(self.db, "select")):
            self.assertTrue(poll(lambda: metric(self.admin, age) >= 4))
        self.assertTrue(poll(lambda: metric(self.admin, age) < 4))


if __name__ == "__main__":
    unittest.main()
