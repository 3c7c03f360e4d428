"""publish and publish_batch as psql and psycopg call them."""
import datetime
import itertools
import json
import random
import unittest
import uuid
from contextlib import closing, suppress

import psycopg
import psycopg2
from psycopg.types.json import Json, Jsonb
from psycopg2 import errors

from harness import RELEASE, database, postrider, sql
from publish_case import BYTES, HEADERS, TEXTS, UUID, PublishCase

ONE = "select * from postrider.publish"
BATCH = "select * from postrider.publish_batch"


class Publish(PublishCase):
    def connect(self, driver=psycopg2):
        connection = self.enterContext(closing(driver.connect(self.db)))
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute("set role postrider_producer")
        return cursor

    def publish(self, cursor, call, *values, column="payload"):
        cursor.execute(call, values or None)
        return self.stored([row[-3] for row in cursor.fetchall()], column)

    def test_psycopg_payloads(self):
        for driver, mark in (psycopg2, "%s"), (psycopg, "%s"), (psycopg, "%b"):
            cursor = self.connect(driver)
            for payloads in TEXTS, BYTES:
                self.assertEqual(self.publish(
                    cursor, f"{BATCH}(%s, %s, {mark})", ["t"] * len(TEXTS),
                    ["a"] * len(TEXTS), payloads), BYTES)
                for payload, expected in zip(payloads, BYTES):
                    self.assertEqual(self.publish(
                        cursor, f"{ONE}(%s, %s, {mark})", "t", "a", payload),
                        [expected])
            for empty in [], None:
                self.assertEqual(self.publish(
                    cursor, f"{BATCH}(%s, %s, %s)", *[empty] * 3), [])

    def test_psycopg_objects_and_ids(self):
        column = """json_build_array(
            tenant, convert_from(payload, 'UTF8'), key, headers)"""
        for driver, wrap in ((psycopg2, psycopg2.extras.Json), (psycopg, Json),
                             (psycopg, Jsonb), (psycopg, json.dumps)):
            cursor = self.connect(driver)
            for tenant, key in itertools.product(
                    ("t", 42, UUID), (None, "007", 17, 2 ** 40, UUID)):
                values = tenant, "a", wrap({"n": 1}), key, wrap({"a": "b"})
                expected = [str(tenant), '{"n": 1}', key and str(key), HEADERS]
                self.assertEqual(self.publish(
                    cursor, f"{BATCH}(%s, %s, %s, %s, headers => %s)",
                    *([value] for value in values), column=column), [expected])
                cast = "::jsonb" if wrap is Json else ""
                self.assertEqual(self.publish(
                    cursor, f"{ONE}(%s, %s, %s, %s, headers => %s{cast})",
                    *values, column=column), [expected])

    def test_type_combinations_are_unambiguous(self):
        cursor = self.connect()
        strings = "", "::text", "::varchar"
        for name, payload, key, headers in itertools.product(
                strings, (*strings, "::bytea", "::json", "::jsonb"),
                (None, *strings), (None, "", "::json", "::jsonb")):
            arguments = [("tenant", "t", name), ("type", "a", name),
                         ("payload", "12", payload), ("key", "k", key),
                         ("headers", "null", headers)]
            given = [each for each in arguments if each[2] is not None]
            one = ", ".join(f"{field} => '{value}'{cast}"
                            for field, value, cast in given)
            batch = ", ".join(
                f"""{field.rstrip('s')}s => '{{"{value}"}}'"""
                + (cast and cast + "[]") for field, value, cast in given)
            for call in f"{ONE}({one})", f"{BATCH}({batch})":
                self.assertEqual(self.publish(cursor, call), [b"12"], call)
        self.assertEqual(
            self.publish(cursor, f"{ONE}(42, 'a', '1'::document)"), [b"1"])

    def test_only_a_whole_untyped_hex_element_is_decoded(self):
        cursor = self.connect(psycopg)
        chance = random.Random(1)
        pieces = r"\x", "7b", "A", "\\", '"', "{", ",", " ", "\n", "é", "NULL"
        texts = [start + "".join(chance.choices(pieces, k=chance.randrange(4)))
                 for start in ("", r"\x") * 150]

        def decoded(text):
            with suppress(ValueError):
                if text.startswith(r"\x"):
                    return bytes.fromhex(text[2:])
            return text.encode()

        for cast, convert in ("", decoded), ("::text[]", str.encode):
            self.assertEqual(self.publish(
                cursor, f"{BATCH}(%s, %s, %s{cast}, content_types => %s)",
                ["t"] * 300, ["a"] * 300, texts, ["text/plain"] * 300),
                list(map(convert, texts)))

    def test_array_bounds_do_not_shift_elements(self):
        for cast in "", "::bytea[]", "::json[]":
            call = f"""{BATCH}(
                '[5:6]={{t,42}}', '{{a,b}}', '[-1:0]={{1,2}}'{cast},
                ordering_keys => '[0:1]={{x,y}}')"""
            self.assertEqual(self.publish(
                self.connect(), call,
                column="concat_ws(' ', tenant, type, payload, ordering_key)"),
                [r"t a \x31 x", r"42 b \x32 y"])

    def test_any_time_is_accepted_as_released(self):
        for call in (ONE + "('t', 'a', '1', occurred_at => 'infinity')",
                     BATCH + "('{t}', '{a}', '{1}', occurred_ats => "
                     "'{infinity}')"):
            self.assertEqual(self.publish(
                self.connect(), call, column="occurred_at::text"), ["infinity"])

    def test_errors_name_the_cause(self):
        cursor = self.connect()
        cursor.connection.set_client_encoding("LATIN1")
        for call, cause in (
                (ONE + "('t', 'a', null)", "payload: is null"),
                (ONE + "('t', 'a', null::jsonb)", "payload: is null"),
                (ONE + "('t', 'a', now())", "payload: has type timestamp"),
                (ONE + "('t', 'a', '1', now())", "key: has type timestamp"),
                (ONE + "('t', 'a', chr(65279) || '1')", "byte order mark"),
                (ONE + "('t', 'a', '1', headers => '1')", "not a JSON object"),
                (BATCH + "('{t}', '{a}', '{null}')", "1: payload: is null"),
                (BATCH + "('{t}', '{a}', '[1]'::jsonb)", "has type jsonb"),
                (BATCH + "('{t}', '{a}', '{{1}}')", "payloads: has 2 dim"),
                (BATCH + "('{t}', '{a}', '{1}', '{{k}}')", "keys: has 2 dim"),
                (BATCH + "('{t}', '{a}', '{}')", "different lengths")):
            with self.subTest(call), self.assertRaisesRegex(
                    errors.InvalidParameterValue, cause):
                cursor.execute(call)

    def test_session_settings_and_column_collations(self):
        payload = r'"é\\n"'
        row = """(values ('t' collate "POSIX", 'a', %s, %s)) as v(t, a, p, k)"""
        for setting in (
                "search_path = ''", "bytea_output = escape",
                "standard_conforming_strings = off", "array_nulls = off",
                "client_encoding = LATIN1", "datestyle = German",
                "intervalstyle = sql_standard", "transform_null_equals = on",
                "default_transaction_isolation = serializable",
                "default_transaction_isolation = 'repeatable read'"):
            with self.subTest(setting):
                cursor = self.connect(psycopg)
                notices = []
                cursor.connection.add_notice_handler(notices.append)
                cursor.execute(f"set {setting}")
                for call in ("publish(t, a, p, k, headers => '{\"a\":\"b\"}')",
                             "publish_batch(array[t], array[a], array[p])"):
                    self.assertEqual(self.publish(
                        cursor, f"select * from {row}, postrider.{call}",
                        payload, "settings"), [payload.encode()])
                self.assertEqual(self.publish(
                    cursor, BATCH + "('{t,t}', '{a,a}', %s)",
                    [payload, r"\x31"]), [payload.encode(), b"1"])
                self.assertEqual(notices, [])

    def test_producer_creates_partitions_with_utc_bounds(self):
        today = datetime.datetime.now(datetime.timezone.utc)
        table = f"postrider.attempt_{today:%Y%m%d}"
        self.owner.execute(f"drop table {table}")
        cursor = self.connect()
        # This style writes IST, which PostgreSQL reads as Israel's time zone.
        cursor.execute("set datestyle = SQL; set timezone = 'Asia/Kolkata';"
                       + BATCH + "('{t}', '{a}', '{1}'::bytea[])")
        self.assertIn(f"FROM ('{today:%F} 00:00:00+00')", sql(self.db, f"""
            set timezone = 'UTC'; select pg_get_expr(relpartbound, oid)
            from pg_class where oid = '{table}'::regclass""")[0][0])

    def test_direct_grants_survive_the_upgrade(self):
        role = f"producer_{uuid.uuid4().hex}"
        self.owner.execute(f"create role {role}")
        self.addCleanup(self.owner.execute, f"drop role {role}")
        db = self.enterContext(database())
        sql(db, (RELEASE / "dump.sql").read_text("utf-8"))
        sql(db, f"""insert into postrider.tenant values ('t');
            grant usage on schema postrider to {role};
            grant execute on function postrider.publish_batch to {role}""")
        postrider("migrate", "up", db=db)
        self.assertTrue(
            sql(db, f"set role {role};" + BATCH + "('{t}', '{a}', '{1}')"))
        with self.assertRaises(errors.InsufficientPrivilege):
            sql(db, f"set role {role}; {ONE}('t', 'a', '1'::jsonb)")


if __name__ == "__main__":
    unittest.main()
