"""A database keeps the form of publish_batch that its producers know."""
import asyncio
import json
import os
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import asyncpg
import psycopg
import psycopg2

from fixtures import install_schema, installed, owned_database, run, value
from harness import (API_KEY, BINARY, CLUSTER, MASTER_KEY, database,
                     environment, serving, sql)
from procedures import commands, shell

BINARY_PAYLOAD = bytes(range(256))
WINDOWS_PATH = r'{"path":"C:\\temp"}'
UP = "up", "--offline"  # which does not pause between migrations
WARNING = "0.1.0 form, which corrupts backslashes"
CALL = """select event from postrider.{}(
            '{{acme}}', '{{a.b}}', {}, content_types => '{{text/plain}}')"""
OVERLOADS = """
    select pg_get_functiondef(oid), proowner::regrole::text,
           array(select unnest(proacl)::text order by 1)
    from pg_proc where proname = 'publish_batch' order by 1"""
STOP_AFTER = """
    create or replace function stop() returns event_trigger
    language plpgsql as $$
    begin
      if to_regclass('postrider.migration') is not null then
        if (select max(number) from postrider.migration) = {} then
          raise 'interrupted';
        end if;
      end if;
    end $$;
    drop event trigger if exists stop;
    create event trigger stop on ddl_command_start execute function stop()"""


def payload_of(db, event):
    return bytes(value(
        db, "select payload from postrider.event where id = %s", str(event)))


def with_asyncpg(db, payload, function="publish_batch", cast=""):
    """What is stored. asyncpg encodes by the type that the server infers."""
    with closing(psycopg2.connect(db)) as probe:
        address = {"host": probe.info.host, "port": probe.info.port,
                   "user": probe.info.user, "password": probe.info.password,
                   "database": probe.info.dbname}

    async def publish():
        # Otherwise the server compiles asyncpg's query for array types.
        connection = await asyncpg.connect(
            **address, server_settings={"jit": "off"})
        try:
            await connection.execute("set role postrider_producer")
            return await connection.fetchval(
                CALL.format(function, "$1" + cast), [payload])
        finally:
            await connection.close()

    return payload_of(db, asyncio.run(publish()))


def with_psycopg(db, text, function="publish_batch"):
    """What is stored. psycopg sends a list of strings without a type."""
    with psycopg.connect(db, autocommit=True) as connection:
        connection.execute("set role postrider_producer")
        event, = connection.execute(CALL.format(function, "%s"),
                                    [[text]]).fetchone()
    return payload_of(db, event)


class BatchForm(unittest.TestCase):
    templates = {}

    def schema(self, version):
        if version not in self.templates:
            db = install_schema(self.enterClassContext(database()), version)
            self.templates[version] = value(db, "select current_database()")
        return self.enterContext(database(self.templates[version]))

    def role(self):
        """Must be called before the databases that it gets grants in exist."""
        name = f"producer_{os.urandom(8).hex()}"
        sql(CLUSTER, f"create role {name}")
        self.addCleanup(sql, CLUSTER, f"drop role {name}")
        return name

    def migrate(self, db, *arguments):
        status, output = run("migrate", *arguments, db=db)
        self.assertEqual(status, 0, output)
        return output

    def interrupt(self, db, after):
        sql(db, STOP_AFTER.format(after))
        status, output = run("migrate", *UP, db=db)
        self.assertNotEqual(status, 0, output)
        self.assertEqual(
            value(db, "select max(number) from postrider.migration"), after)
        sql(db, "drop event trigger stop")

    def assert_single(self, db):
        self.assertEqual(with_asyncpg(db, BINARY_PAYLOAD), BINARY_PAYLOAD)
        self.assertEqual(with_psycopg(db, r"a\000\\b"), b"a\0\\b")
        sql(db, "grant execute on function postrider.publish_batch "
                "to postrider_producer")

    def assert_overloaded(self, db, function="publish_batch"):
        self.assertEqual(with_psycopg(db, WINDOWS_PATH, function),
                         WINDOWS_PATH.encode())
        self.assertEqual(
            with_asyncpg(db, BINARY_PAYLOAD, function, "::bytea[]"),
            BINARY_PAYLOAD)
        self.assertEqual(with_asyncpg(db, WINDOWS_PATH, function, "::text[]"),
                         WINDOWS_PATH.encode())

    def doctor(self, db):
        checks = json.loads(run("doctor", "--json", db=db)[1])["checks"]
        found, = (one for one in checks if one["name"] == "publish_batch")
        return found

    def test_an_upgrade_from_0_1_0_keeps_its_form_and_warns(self):
        db = self.schema(36)
        for _ in range(2):
            self.assertIn(WARNING, self.migrate(db, *UP))
        self.assert_single(db)
        self.assert_overloaded(db, "publish_many")
        self.assertEqual(self.doctor(db)["result"], "warn")
        self.assertIn(WARNING, self.doctor(db)["found"])

    def test_any_other_database_has_the_overloads(self):
        for version in 37, 80:
            with self.subTest(version):
                db = self.schema(version)
                self.assertNotIn(WARNING, self.migrate(db, *UP))
                self.assert_overloaded(db)
                self.assert_overloaded(db, "publish_many")
                self.assertEqual(self.doctor(db)["result"], "ok")

    def test_an_interrupted_upgrade_decides_the_same(self):
        db = self.schema(36)
        # Migrations 45, 67 and the one after 80 create overloads.
        for after in 40, 45, 67, 80:
            self.interrupt(db, after)
            self.assert_single(db)
        self.migrate(db, *UP)
        self.assert_single(db)

    def test_an_installation_interrupted_at_36_is_no_upgrade(self):
        db = self.enterContext(database())
        self.interrupt(db, 36)
        self.migrate(db, *UP)
        sql(db, "insert into postrider.tenant (id) values ('acme')")
        self.assert_overloaded(db)

    def test_producers_keep_working_while_a_node_migrates(self):
        db = self.schema(36)

        def start_node():
            with serving([
                    BINARY, "serve", "--migrate",
                    "--set", "api.listen=127.0.0.1:0",
                    "--set", "admin.listen=127.0.0.1:0",
                    "--set", f"api.key_file={API_KEY}",
                    "--set", f"storage.secret_key_file={MASTER_KEY}"],
                    environment(db)) as (api, _):
                return api.log.read_text()

        with ThreadPoolExecutor() as pool:
            log = pool.submit(start_node)
            while not log.done():
                self.assertEqual(with_asyncpg(db, b"\0\\"), b"\0\\")
                time.sleep(0.1)
        self.assertIn(WARNING, log.result())
        self.assert_single(db)

    def test_grants_survive_the_upgrade_and_both_switches(self):
        early, late, other = self.role(), self.role(), self.role()
        db = self.schema(36)
        sql(db, f"""
            grant usage on schema postrider to {early}, {late}, {other};
            grant execute on function postrider.publish_batch to {early}
              with grant option""")

        def executable(role, privilege="execute"):
            return [name for name, in sql(db, """
                select proname from pg_proc
                where proname in ('publish_batch', 'publish_many')
                  and has_function_privilege(%s, oid, %s)
                order by 1""", role, privilege)]

        many = ["publish_many"] * 3
        self.migrate(db, *UP)
        for release, count in ("0.1.0", 1), ("0.2.0", 3), ("0.1.0", 1):
            self.migrate(db, "publish-batch", release)
            batch = ["publish_batch"] * count
            self.assertEqual(executable(early, "execute with grant option"),
                             batch + many)
            self.assertEqual(executable("postrider_producer"), batch + many)
            self.assertEqual(executable(other), [])
            if release == "0.2.0":
                text = value(db, """
                    select oid::regprocedure::text from pg_proc
                    where proname = 'publish_batch'
                      and proargtypes[2] = 'text'::regtype""")
                sql(db, f"grant execute on function {text} to {late}")
        self.assertEqual(executable(late), ["publish_batch"])

    def test_a_superuser_can_switch_there_and_back(self):
        db, as_owner = self.enterContext(owned_database())
        self.migrate(as_owner, *UP)
        sql(db, "insert into postrider.tenant (id) values ('acme')")
        before = sql(db, OVERLOADS)
        self.assertIn(WARNING, self.migrate(db, "publish-batch", "0.1.0"))
        self.assertIn(WARNING, self.migrate(as_owner, *UP))
        self.assertIn(WARNING, self.migrate(db, "publish-batch"))
        self.assert_single(db)
        documented, = commands("upgrading.md", "The two forms of publish_batch")
        self.assertIn("0.2.0 form",
                      shell(documented, "/", POSTRIDER_STORAGE__URL=db))
        self.assert_overloaded(db)
        self.assertEqual(sql(db, OVERLOADS), before)

    def test_the_overloads_forward_every_argument(self):
        db = self.enterContext(installed())
        arguments = """
            '{acme}', '{a.b}', '{1}'%s, '{%s}', '{event}', '{o}',
            array['{"h":"v"}'::jsonb], '{text/plain}', '{c}', '{p}', '{s}',
            array['00-' || repeat('1', 32) || '-' || repeat('2', 16) || '-01'],
            '{2020-01-01}'"""
        times = ", array[current_date + 2], array[current_date + 3]"
        sql(db, """
            insert into postrider.endpoint (public_id, tenant, url, partition)
            values (gen_random_uuid(), 'acme', 'http://127.0.0.1:1/', 0);
            insert into postrider.subscription values ('acme', '*', 1)""")

        def stored(function, cast, more):
            event = value(db, f"""select event from postrider.{function}(
                {arguments % (cast, os.urandom(8).hex())}{more})""")
            return sql(db, """
                select s.state, s.due_at, to_jsonb(e)
                         - '{id, key, first_delivery, last_delivery}'::text[]
                from postrider.event as e
                join postrider.delivery_status as s on s.event = e.id
                where e.id = %s""", event)

        for cast, more in ("::bytea[]", ""), ("", times), ("::json[]", times):
            forwarded = stored("publish_batch", cast, more)
            self.assertEqual(forwarded, stored("publish_many", cast, more))
            self.assertEqual(forwarded[0][0], "scheduled" if more else "queued")

    def test_refusals_change_nothing(self):
        db = self.schema(80)
        status, output = run("migrate", "publish-batch", "0.1.0", db=db)
        self.assertEqual(status, 6, output)
        self.assertIn("migrate up", output)
        call = CALL.format("publish_batch", "'{1}'")
        sql(db, f"create view nightly as {call}")
        self.migrate(db, *UP)
        status, output = run("migrate", "publish-batch", "0.1.0", db=db)
        self.assertEqual(status, 6, output)
        self.assertIn("nightly", output)
        self.assertEqual(run("migrate", "publish-batch", "0.3.0", db=db)[0], 2)
        self.assertEqual(payload_of(db, value(db, "table nightly")), b"1")
        self.assert_overloaded(db)

    def test_publish_infers_the_parameter_types_of_0_1_0(self):
        names = ("tenant", "type", "payload", "key", "ordering_key", "headers",
                 "occurred_at")
        casts = [{}, {"payload": "::bytea"}, {"payload": "::text"},
                 {"payload": "::varchar"}, {"headers": "::jsonb"},
                 {"tenant": "::varchar", "key": "::varchar"},
                 {"tenant": "::text", "type": "::text", "payload": "::bytea"}]
        calls = [", ".join(f"{name} => ${n}{cast.get(name, '')}"
                           for n, name in enumerate(names[:count], 1))
                 for cast in casts for count in range(3, len(names) + 1)]
        script = "".join(f"prepare p{n} as select postrider.publish({call});"
                         for n, call in enumerate(calls)) + """
            select statement, parameter_types::text from pg_prepared_statements
            order by name"""
        db = self.schema(36)
        released = sql(db, script)
        self.migrate(db, *UP)
        self.assertEqual(len(released), len(calls))
        self.assertEqual(sql(db, script), released)


if __name__ == "__main__":
    unittest.main()
