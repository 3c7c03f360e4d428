"""Restores into a new cluster, and logical replication."""
import subprocess
import unittest

from psycopg2.errors import InsufficientPrivilege
from psycopg2.extensions import make_dsn

from fixtures import (EVENT, PROGRAMS, PUBLISH, cluster, endpoint, installed,
                      run, value)
from harness import RELEASE, TIMEOUT, node, poll, postrider, receiver, sql

EXECUTABLE = """
    select oid::regprocedure::text from pg_proc
    where pronamespace = 'postrider'::regnamespace
      and has_function_privilege(%s, oid, 'execute') order by 1"""


def load(db, dump):
    """Continues after errors about missing roles, as both tools do."""
    program = "pg_restore" if dump.startswith(b"PGDMP") else "psql"
    subprocess.run([PROGRAMS / program, "--dbname", db], input=dump,
                   capture_output=True, timeout=TIMEOUT)


class Restore(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.source = cls.enterClassContext(installed())
        origin, cls.received = cls.enterClassContext(receiver({"/bad": 400}))
        cls.origin = origin
        with node(cls.source) as (api, _):
            api.call("POST", "/v1/endpoints", endpoint(origin))
        sql(cls.source, PUBLISH)
        cls.cluster = cls.enterClassContext(cluster())
        sql(cls.cluster, "create role orders login; create role keeper login")

    def empty_database(self):
        sql(self.cluster, "drop database if exists restored with (force)")
        sql(self.cluster, "drop role if exists postrider_producer")
        sql(self.cluster, "create database restored owner keeper")
        return make_dsn(self.cluster, dbname="restored")

    def restore(self, *options, user="postgres"):
        db = make_dsn(self.empty_database(), user=user)
        load(db, subprocess.check_output(
            [PROGRAMS / "pg_dump", *options, self.source]))
        return db

    def assert_grants_match_the_source(self, db):
        self.assertEqual(sql(db, EXECUTABLE, "public"), [])
        self.assertEqual(sql(db, EXECUTABLE, "postrider_producer"),
                         sql(self.source, EXECUTABLE, "postrider_producer"))

    def test_a_first_migration_names_the_role_to_create(self):
        db = make_dsn(self.empty_database(), user="keeper")
        status, output = run("migrate", "up", db=db)
        self.assertNotEqual(status, 0)
        self.assertIn("create role postrider_producer nologin", output)

    def test_a_node_repairs_grants_and_delivers(self):
        for options in ("-Fp", "-Fc", "-Fp --no-owner --no-acl",
                        "-Fc --no-owner --no-acl --schema=postrider"):
            with self.subTest(options):
                db = self.restore(*options.split())
                self.received.clear()
                with node(db):
                    self.assert_grants_match_the_source(db)
                    self.assertTrue(poll(lambda: self.received))
                orders = make_dsn(db, user="orders")
                sql(db, "grant usage on schema postrider to orders")
                self.assertRaises(InsufficientPrivilege, sql, orders, PUBLISH)
                sql(db, "grant postrider_producer to orders")
                sql(orders, PUBLISH)
                casts = "select count(*) from pg_cast"
                self.assertEqual(value(db, casts), value(self.source, casts))

    def test_repair_keeps_grants_to_named_roles(self):
        db = self.restore("--no-acl")
        sql(db, """grant usage on schema postrider to orders;
            grant execute on all functions in schema postrider to orders;
            grant select on postrider.event to orders, public""")
        self.assertRegex(run("doctor", db=db)[1], r"grants.*to repair")
        self.assertIn("repaired grants", run("migrate", "up", db=db)[1])
        self.assertNotIn("grants", run("migrate", "up", db=db)[1])
        self.assert_grants_match_the_source(db)
        sql(make_dsn(db, user="orders"), PUBLISH + "; table postrider.event")
        self.assertFalse(value(db, """
            select has_table_privilege('public', 'postrider.event', 'select')
            """))

    def test_an_owner_who_cannot_create_roles_still_locks_out_public(self):
        db = self.restore("--no-owner", "--no-acl", user="keeper")
        self.assertRegex(run("migrate", "up", db=db)[1],
                         "cannot repair grants.*create role postrider_producer")
        self.assertEqual(sql(db, EXECUTABLE, "public"), [])

    def test_a_released_dump_upgrades_under_a_publication(self):
        db = self.empty_database()
        load(db, (RELEASE / "dump.sql").read_bytes())
        sql(db, "create publication everything for all tables")
        postrider("migrate", "up", db=db)
        postrider("migrate", "publish-batch", "0.2.0", db=db)
        self.assert_grants_match_the_source(db)
        self.assertTrue(sql(db, "table postrider.attempt"))
        sql(db, "select postrider.make_partitions(9)")
        for (table,) in sql(db, "select tablename from pg_publication_tables"):
            sql(db, f"delete from postrider.{table} where false")
        sql(db, "delete from postrider.attempt")

    def test_erase_and_purge_under_a_publication(self):
        db = self.restore()
        sql(db, "create publication everything for all tables")
        failed = "select 1 from postrider.attempt where outcome = 'failed'"
        with node(db) as (api, _):
            api.call("POST", "/v1/endpoints",
                     endpoint(self.origin + "/bad"))
            event = api.call("POST", "/v1/events", EVENT)["id"]
            self.assertTrue(poll(lambda: sql(db, failed + " and final")))
            api.call("POST", "/v1/dead-letters/purge",
                     {"tenant": "acme", "expect_count": 1})
            self.assertTrue(poll(lambda: not sql(db, failed)))
            api.call("DELETE", f"/v1/events/{event}/payload")
        self.assertEqual(
            value(db, "select count(erased_at) from postrider.event"), 1)


if __name__ == "__main__":
    unittest.main()
