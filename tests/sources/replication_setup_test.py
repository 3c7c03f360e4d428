"""Values, schema changes and setup problems of logical replication."""
import os
import unittest

from harness import poll
from outbox_probe import OutboxError
from postgres_server import PostgresServer
from replication_case import ReplicationTest

PUBLICATION = '''publication "It's P"'''


class Setup(ReplicationTest):
    server_settings = ("max_replication_slots=2", "timezone=Asia/Tokyo",
                       "datestyle=German", "bytea_output=escape")

    def fix(self, pattern, **changes):
        """Runs the statement that the check recommends."""
        problem = self.assert_problem(pattern, **changes)
        self.sql(problem.split("run: ")[1].split(", and ")[0])

    def test_copied_and_streamed_rows_have_the_same_values(self):
        self.sql("drop table t; create domain bytes as bytea; create table t ("
                 "id bytea primary key, body bytes, name char(9), tenant int, "
                 "headers jsonb, at timestamptz, done date)")
        # Random bytes do not compress, so they are stored out of line.
        payload = os.urandom(100000)
        insert = ("insert into t values (%s, %s, 'é', 7, '{\"a\":1}', "
                  "'2020-01-01 09:00:00.5+09')")
        self.sql(insert, b"\1", payload)
        reader = self.open(columns={"type": "name", "tenant": "tenant",
                                    "headers": "headers", "occurred_at": "at"})
        self.sql(insert, b"\2", payload)
        self.sql(insert, b"\3", payload + b"!")
        *rows, oversized = reader.take(3, payload=len(payload))
        self.assertEqual(rows, [{
            "id": id, "payload": payload, "type": "é", "tenant": "7",
            "headers": '{"a": 1}', "occurred_at": 1577836800500, "kind": None,
            "ordering_key": None, "problem": ""} for id in ("01", "02")])
        self.assertIsNone(oversized["payload"])
        self.assertIn("100001 bytes", oversized["problem"])

    def test_a_character_without_an_equivalent_fails_only_its_row(self):
        self.sql("create database win template template0 encoding 'WIN1252'")
        insert = r"insert into tä (bödy) values (E'\x81'), ('€')"
        self.sql("create table tä (id serial primary key, bödy text, done date)"
                 f"; {insert}", database="win")
        reader = self.open(url=self.server.url_of("win"), table="tä",
                           columns={"payload": "bödy"})
        self.sql(insert, database="win")
        self.assertEqual(
            [(row["payload"], "no equivalent" in row["problem"])
             for row in reader.take(4)],
            [(None, True), ("€".encode(), False)] * 2)

    def test_follows_column_changes(self):
        reader = self.streaming()
        self.sql("alter table t drop body, add extra int, add body text; "
                 "insert into t (id, body) values (1, 'moved')")
        self.assertEqual(reader.take(1)[0]["payload"], b"moved")
        self.crash(reader)
        self.sql("insert into t (id, body) values (2, 'old name'), (3, ''); "
                 "delete from t where id = 3; alter table t rename body to new")
        self.assert_problem('no column "body"')
        reader = self.open(columns={"payload": "new"})
        rows = poll(lambda: [row for row in reader.read() if row["id"] == "3"])
        self.assertIn('"new" was not replicated', rows[0]["problem"])
        self.assertEqual(reader.read()[-2]["payload"], b"old name")

    def test_reads_a_partitioned_table(self):
        self.sql("drop table t; create table t (id int primary key, body text, "
                 "done date) partition by range (id)")
        reader = self.streaming()
        self.sql("create table part (done date, body text, id int not null); "
                 "alter table t attach partition part default; "
                 "insert into part (id, body) values (1, 'x')")
        self.assertEqual(reader.take(1)[0]["payload"], b"x")
        self.crash(reader)
        self.sql(f"alter {PUBLICATION} set (publish_via_partition_root = off)")
        self.fix("publishes partitions separately")
        self.assertEqual(self.problems(), [])

    def test_checks_and_uses_an_existing_publication(self):
        self.sql("create table other (id int primary key); "
                 f"create {PUBLICATION} for table other "
                 "with (publish = 'update')")
        self.fix("does not publish inserts")
        self.fix("does not include table")
        self.sql(f"alter {PUBLICATION} set table t where (id > 0)")
        self.assert_problem("row filter")
        self.sql(f"alter {PUBLICATION} set table t, other; alter {PUBLICATION} "
                 "set (publish = 'insert, update, delete, truncate')")
        reader = self.streaming()
        self.sql("insert into t values (1); insert into other values (2); "
                 "update t set body = 'x'; delete from t; truncate t; "
                 "insert into t values (3)")
        self.assertEqual(reader.take_ids(2), ["1", "3"])
        self.sql(f"alter {PUBLICATION} drop table t")
        with self.assertRaisesRegex(OutboxError, "does not include table"):
            poll(reader.read)

    def test_an_invalidated_slot_is_named_and_replaced_once_dropped(self):
        self.crash(self.streaming(mode="mark"))
        self.insert(1)
        self.sql("alter system set max_slot_wal_keep_size = 0")
        self.addCleanup(self.sql, "select pg_reload_conf()")
        self.addCleanup(self.sql, "alter system reset all")
        self.sql("select pg_reload_conf()")

        def is_lost():
            self.sql("select pg_switch_wal()")
            self.sql("checkpoint")
            return self.problems()
        self.assertTrue(poll(is_lost))
        self.fix("was invalidated")
        self.sql("alter system reset all")
        self.sql("select pg_reload_conf()")
        self.assertEqual(self.open(mode="mark").take_ids(1), ["1"])

    def test_names_missing_privileges(self):
        self.sql("create role relay login password 'x'; "
                 "grant select on t to relay")
        url = self.server.url_of("postgres", "relay:x")
        problems = self.problems(url=url)
        self.assertEqual(self.slots(), [])
        for problem, fix in zip(problems, ["ALTER ROLE relay REPLICATION",
                                           "CREATE PUBLICATION"], strict=True):
            self.assertIn(f"run: {fix}", problem)
            self.sql(problem.split("run: ")[1])
        reader = self.streaming(url=url)
        self.insert(1)
        self.assertEqual(reader.take_ids(1), ["1"])

    def test_names_slot_problems(self):
        self.assert_problem("lowercase letters", slot="Bad-Name")
        self.crash(self.streaming())
        self.assert_problem("needs 2 free.*has 1", slot="second")
        self.sql("select pg_create_physical_replication_slot('standby')")
        self.assert_problem("another database or plugin", slot="standby")
        self.sql(f"drop {PUBLICATION}")
        self.assert_problem('does not exist, but slot "s" does')

    def test_a_slot_has_one_reader(self):
        self.streaming()
        with self.assertRaisesRegex(OutboxError, "is active"):
            self.open()

    def test_rejects_a_skip_column_that_is_not_replicated(self):
        self.sql("alter table t add skip int, add derived int "
                 "generated always as (nullif(id, 1)) stored")
        self.assert_problem('skip_if column "derived" is generated',
                            columns={"skip_if": "derived"})
        self.sql(f"create {PUBLICATION} for table t (id, body, done)")
        self.assert_problem('omits the skip_if column "skip"',
                            columns={"skip_if": "skip"})

    def test_obeys_a_skip_column_that_was_renamed_since_the_insert(self):
        self.sql("alter table t add old int")
        self.crash(self.streaming(columns={"skip_if": "old"}))
        self.sql("insert into t (id, old) values (1, 1), (2, null), (3, null); "
                 "delete from t where id = 3; alter table t rename old to new")
        self.assertEqual(self.open(columns={"skip_if": "new"}).take_ids(2),
                         ["2", "3"])

    def test_rejects_inheritance(self):
        self.sql("create table child () inherits (t)")
        self.assert_problem("inheritance children")

    def test_names_the_wal_level(self):
        with PostgresServer("wal_level=replica") as server:
            server.sql("create table t (id int primary key, body text, "
                       "done date)")
            self.assert_problem("wal_level is replica", url=server.url)


if __name__ == "__main__":
    unittest.main()
