"""Column types, grants and plans of the PostgreSQL table reader."""
import random
import unittest
import uuid
from contextlib import closing

from harness import poll
from outbox_probe import OutboxError, OutboxTest
from ports import free_port
from source_server import SourceServer

ID = "0190a1b2-c3d4-7e5f-8a6b-7c8d9e0f1a2b"
MARK = {"mode": "mark", "columns": {"published_at": "done"}}


class Schema(OutboxTest):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(SourceServer("autovacuum=off"))
        cls.sql = cls.server.sql
        cls.source = {"kind": "postgresql", "table": "t", "mode": "delete",
                      "url": cls.server.url,
                      "columns": {"id": "id", "payload": "body"}}

    def create(self, columns, options=""):
        self.sql("drop table if exists t; "
                 f"create table t ({columns}) {options}")

    def test_id_types(self):
        self.sql("create domain code as uuid")
        for type, first, second, expected in (
                ("uuid", ID, "f" * 8 + ID[8:], ID),
                ("code", ID, "f" * 8 + ID[8:], ID),
                ("bytea", uuid.UUID(ID).bytes, b"\xff", ID),
                ("bytea", b"\0'\xff", b"\1", "0027ff"),
                ("bigint", 2**62, 2**62 + 1, str(2**62)),
                ("smallint", -1, 1, "-1"), ("char(9)", "é", "z", "é")):
            with self.subTest(type):
                self.create(f"id {type} primary key, body text")
                self.sql("insert into t (id) values (%s), (%s)", first, second)
                reader = self.open()
                self.assertEqual(reader.take_ids(1), [expected])
                self.assertEqual(len(self.sql("select id from t")), 1)
                self.assertIsNone(reader.call("find", id=expected))

    def test_payload_types(self):
        for type, value, expected in (
                ("json", '{"b":1,  "a":2}', b'{"b":1,  "a":2}'),
                ("jsonb", '{"b":1,  "a":2}', b'{"a": 2, "b": 1}'),
                ("text", "\\x41", b"\\x41"),
                ("bytea", bytes(range(256)), bytes(range(256)))):
            with self.subTest(type):
                self.create(f"id int primary key, body {type}")
                self.sql("insert into t values (1, %s)", value)
                self.assertEqual(self.open().read()[0]["payload"], expected)

    def test_memory_is_bounded_when_rows_grow(self):
        self.create("id serial primary key, body text")
        self.sql("insert into t (body) select repeat('x', case when n <= 500 "
                 "then 1 when n < 650 then 1000000 else 90000000 end) "
                 "from generate_series(1, 650) as n")
        reader = self.open()
        self.assertEqual(reader.call("drain", count=650), ["1", "650"])
        self.assertLess(reader.peak_megabytes(), 80)

    def test_one_unreadable_row_does_not_fail_the_batch(self):
        for encoding, good, expected in (
                ("WIN1252", "e9", "no equivalent"),
                ("SQL_ASCII", "c3a9", 'column "name" is not UTF-8')):
            with self.subTest(encoding):
                self.sql(f'create database "{encoding}" template template0 '
                         f"encoding '{encoding}'")
                self.sql("create table t (id serial primary key, body text, "
                         "name text, at timestamptz default 'infinity'); "
                         f"insert into t (name) select convert_from(decode(x, "
                         f"'hex'), '{encoding}') from unnest(array['{good}', "
                         f"'81', '{good}']) as x", database=encoding)
                rows = self.open(
                    url=self.server.url_of(encoding),
                    columns={"type": "name", "occurred_at": "at"}).take(3)
                self.assertEqual([row["type"] for row in rows],
                                 ["é", None, "é"])
                self.assertIn(expected, rows[1]["problem"])
                self.assertIsNone(rows[0]["occurred_at"])

    def test_quotes_identifiers(self):
        self.sql('''create schema "My App"; create table "My App"."Out""box" (
            "select" int primary key, "the Body" text, v int, "when" date);
            insert into "My App"."Out""box" values (1, '', 10), (2, '', 9)''')
        reader = self.open(table='My App.Out"box', mode="mark", columns={
            "id": "select", "payload": "the Body", "order": ["v"],
            "published_at": "when"})
        self.assertEqual(reader.take_ids(2), ["2", "1"])
        self.assert_problem('did you mean My App.Out"box', table='out"box')

    def test_insertion_order_survives_the_reuse_of_space(self):
        self.create("id uuid primary key default gen_random_uuid(), body text")
        insert = "insert into t (body) values ('{}');".format
        self.sql(insert("gone") * 20)
        self.sql(insert("0"))
        self.sql("delete from t where body = 'gone'")
        self.sql("vacuum t")
        self.sql("".join(map(insert, range(1, 13))))
        self.assertEqual([int(row["payload"]) for row in self.open().read()],
                         list(range(13)))

    def test_commit_timestamps_give_commit_order(self):
        with SourceServer("track_commit_timestamp=on") as server, \
                closing(server.connect()) as slow:
            server.sql("create table t (id int primary key, body text)")
            slow.cursor().execute("begin; insert into t values (1)")
            server.sql("insert into t values (2)")
            slow.cursor().execute("commit")
            self.assertEqual(self.open(url=server.url).ids(), ["2", "1"])

    def test_a_serial_column_gives_insertion_order(self):
        self.create("id text primary key, body text, n bigserial")
        self.sql("insert into t values ('b'), ('a'); "
                 "update t set body = '' where id = 'b'")
        self.assertEqual(self.open().ids(), ["b", "a"])

    def bodies_by_time(self, **changes):
        reader = self.open(columns={"occurred_at": "at"}, **changes)
        return [int(row["payload"]) for row in reader.read()]

    def test_a_serial_column_outranks_the_time(self):
        self.create("id serial primary key, body text, at date")
        self.sql("insert into t (body, at) values (0, 'today'), (1, 'epoch')")
        self.assertEqual(self.bodies_by_time(), [0, 1])

    def test_equal_times_keep_the_order_of_any_transactions(self):
        choose = random.Random(1).choice
        for time, separators in (
                ("00:00:00", ["", "commit; begin;"]),
                ("00:00:00.123456", ["", "release s; savepoint s;",
                                     "savepoint t; {} release t;"])):
            self.create("id uuid primary key default gen_random_uuid(), "
                        "body serial, at timestamptz default now()")
            self.sql("alter table t alter body type text")
            insert = f"insert into t (at) values ('2020-01-01 {time}');"
            script = "".join(insert + choose(separators).format(insert)
                             for _ in range(50))
            self.sql(f"begin; savepoint s; {script} commit")
            self.assertEqual(self.bodies_by_time(),
                             list(range(1, script.count(insert) + 1)))

    def test_ordered_ids_keep_their_order_after_an_update(self):
        for type, first, second in (
                ("int", 1, 2), ("uuid", ID, ID.replace("c3d4", "c3d5"))):
            self.create(f"id {type} primary key, body text, at date")
            self.sql("insert into t values (%s, 0, 'epoch'), (%s, 1, 'epoch')",
                     first, second)
            self.sql("update t set at = at where body = '0'")
            self.assertEqual(self.bodies_by_time(), [0, 1])

    def test_grants_on_single_columns_are_enough(self):
        self.create("id text primary key, body text, at date, secret text")
        self.sql("insert into t values ('a', 1); create role few login password"
                 " 'x'; grant select (id, body, at), delete on t to few")
        self.assertEqual(self.bodies_by_time(
            url=self.server.url_of("postgres", "few:x")), [1])

    def test_the_partition_key_may_come_first(self):
        self.create("id text, body text, day int, primary key (day, id) "
                    "include (body)", "partition by list (day)")
        self.sql("create table rest partition of t default; "
                 "insert into t values ('b', '', 2), ('a', '', 1)")
        self.assertEqual(self.open().take_ids(2), ["b", "a"])
        self.assertEqual(self.sql("select from t"), [])
        self.assert_problem("and the partition key", columns={"id": "body"})

    def test_a_mark_without_effect_is_an_error(self):
        self.sql("create role policed login password 'x'; "
                 "create function undo() returns trigger language plpgsql "
                 "as 'begin new.done = null; return new; end'")
        for obstacle in (
                "create rule r as on update to t do instead nothing",
                "create trigger r before update on t for each row "
                "execute function undo()",
                "alter table t enable row level security; "
                "create policy p on t for select using (true)"):
            with self.subTest(obstacle):
                self.create("id int primary key, body text, done timestamptz")
                self.sql("insert into t values (1); grant all on t to policed; "
                         + obstacle)
                url = self.server.url_of("postgres", "policed:x")
                with self.assertRaisesRegex(OutboxError, "had no effect"):
                    self.open(url=url, **MARK).take(1)

    def test_duplicate_ids_in_partitions_are_not_deleted(self):
        self.create("id int, body text, day int, primary key (id, day)",
                    "partition by list (day)")
        self.sql("create table rest partition of t default; "
                 "insert into t values (1, '', 1)")
        reader = self.open()
        self.assertEqual(reader.ids(), ["1"])
        self.sql("insert into t values (1, '', 2)")
        with self.assertRaisesRegex(OutboxError, "not unique"):
            reader.acknowledge("1")
        self.assertEqual(len(self.sql("select from t")), 2)
        with self.assertRaisesRegex(OutboxError, "not unique"):
            self.open().read()

    def test_work_is_linear_with_stale_statistics_and_equal_times(self):
        self.create("id uuid primary key default gen_random_uuid(), body jsonb,"
                    " at timestamptz default now(), done timestamptz")
        self.sql("create index on t (at) where done is null; "
                 "insert into t (done) select now() from generate_series(1, 99)"
                 "; analyze t")
        self.sql("insert into t (body) select '1' "
                 "from generate_series(1, 20000)")
        reader = self.open(mode="mark", columns={
            "order": ["at"], "published_at": "done"})
        reader.call("drain", count=20000)
        reader.kill()
        reads = poll(lambda: self.sql(
            "select seq_tup_read + idx_tup_fetch from pg_stat_user_tables "
            "where relname = 't' and n_tup_upd = 20000"))
        self.assertLess(reads[0][0], 6 * 20000)

    def test_the_statements_that_the_check_names_are_enough(self):
        self.sql("create role relay login password 'x'; create schema app; "
                 "create table app.t (id int primary key, body text, done date)"
                 "; insert into app.t values (1), (2); "
                 "alter table app.t enable row level security")
        settings = {"url": self.server.url_of("postgres", "relay:x"),
                    "table": "app.t", "columns": MARK["columns"]}
        for mode, fixes in (("mark", ["GRANT USAGE"]),
                            ("mark", ["CREATE POLICY"]),
                            ("mark", ["GRANT SELECT", "GRANT UPDATE"]),
                            ("delete", ["GRANT DELETE"])):
            problems = self.problems(mode=mode, **settings)
            for problem, fix in zip(problems, fixes, strict=True):
                self.assertIn(f"run: {fix} ", problem)
                self.sql(problem.split("run: ")[1])
        self.assertEqual(self.open(mode="mark", **settings).take_ids(1), ["1"])
        self.assertEqual(self.open(**settings).take_ids(1), ["2"])

    def test_names_other_problems(self):
        self.create("id int primary key, body json")
        self.sql("create view v as select 1")
        self.assert_problem("is not a table", table="v")
        self.assert_problem("ordering operator", columns={"order": ["body"]})
        self.assert_problem("needs logical replication", mode="keep")
        self.assert_problem("read-only", url=self.server.url + (
            "?options=-cdefault_transaction_read_only%3Don"))
        self.assert_problem('cannot connect.*"127.0.0.1".*refused',
                            url=f"postgresql://127.0.0.1:{free_port()}/x")


if __name__ == "__main__":
    unittest.main()
