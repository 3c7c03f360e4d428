"""Tests that the table reader must pass on every database."""
import time
from contextlib import closing
from threading import Timer
from typing import Any

from harness import poll
from outbox_probe import OutboxError

TABLE = """create table outbox (
  id varchar(50) primary key, name varchar(255), payload text,
  created_at {time} null, processed_at {time} null, dead_at {time} null)"""
COLUMNS = {"id": "id", "type": "name", "payload": "payload",
           "occurred_at": "created_at", "order": ["created_at"],
           "published_at": "processed_at", "skip_if": "dead_at"}


class TableCases:
    """Mixed into an OutboxTest whose setUp creates TABLE."""

    server: Any

    def insert(self, id: str, second: int = 0, payload: Any = "{}",
               cursor: Any = None) -> None:
        statement = ("insert into outbox (id, name, payload, created_at) "
                     "values (%s, 'order.placed', %s, %s)")
        values = id, payload, f"2020-01-01 00:00:{second:02}.25"
        if cursor:
            cursor.execute(statement, values)
        else:
            self.server.sql(statement, *values)

    def pending(self) -> list[str]:
        return [id for id, in self.server.sql(
            "select id from outbox where processed_at is null order by id")]

    def test_reads_in_order_and_marks_only_acknowledged_rows(self):
        for id, second in ("a", 2), ("b", 1), ("c", 1), ("dead", 0):
            self.insert(id, second, '{"é":  "😀"}')
        self.server.sql("update outbox set dead_at = now() where id = 'dead'")
        self.assertEqual(self.problems(), [])
        reader = self.open()
        self.assertEqual(reader.read(rows=1), [{
            "id": "b", "type": "order.placed", "occurred_at": 1577836801250,
            "payload": '{"é":  "😀"}'.encode(), "tenant": None, "kind": None,
            "ordering_key": None, "headers": None, "problem": ""}])
        self.assertEqual(reader.ids(), ["b", "c", "a"])
        reader.acknowledge("b")
        self.assertEqual(self.pending(), ["a", "c", "dead"])
        self.assertEqual(reader.take_ids(2), ["c", "a"])
        self.assertEqual(reader.ids(), [])
        self.assertEqual(self.server.sql(
            "select count(*) from outbox "
            "where processed_at > now() - interval '10' minute "
            "and processed_at < now() + interval '10' minute"), [(3,)])

    def test_deletes_rows(self):
        self.insert("a")
        self.insert("b")
        self.open(mode="delete").take(1)
        self.assertEqual(self.server.sql("select id from outbox"), [("b",)])

    def test_finds_a_late_commit_and_does_not_wait_for_it(self):
        reader = self.open(mode="delete")
        with closing(self.server.connect()) as slow:
            slow.cursor().execute("begin")
            self.insert("early", 1, cursor=slow.cursor())
            self.insert("late", 2)
            self.assertEqual(reader.take_ids(1), ["late"])
            self.assertEqual(reader.ids(), [])
            slow.cursor().execute("commit")
        self.assertEqual(reader.take_ids(1), ["early"])

    def test_a_failed_row_stays_and_can_be_retried(self):
        self.insert("bad", 1)
        self.insert("good", 2)
        reader = self.open()
        self.assertEqual(reader.ids(), ["bad", "good"])
        reader.acknowledge("good", failed=["bad"])
        self.assertEqual(reader.ids(failed=["bad"]), [])
        self.assertEqual(reader.call("backlog", failed=["bad"])["lag_ms"], 0)
        self.assertGreater(reader.call("backlog")["lag_ms"], 365 * 86400e3)
        self.server.sql("update outbox set name = 'fixed' where id = 'bad'")
        self.assertEqual(reader.call("find", id="bad")["type"], "fixed")
        self.assertIsNone(reader.call("find", id="gone"))
        reader.acknowledge("bad")
        self.assertEqual(self.pending(), [])

    def test_sees_changes_to_rows_that_were_read_ahead(self):
        for id in "abcd":
            self.insert(id)
        reader = self.open()
        self.assertEqual(reader.ids(rows=1), ["a"])
        self.server.sql("delete from outbox where id = 'a'")
        reader.acknowledge("a")
        self.server.sql("update outbox set dead_at = now() where id = 'b'")
        self.server.sql("update outbox set processed_at = now() where id = 'c'")
        self.assertEqual(reader.ids(), ["d"])

    def test_ids_are_escaped(self):
        ids = ["", "'); --", '"', "\\", "\\'", "{a,b}", "NULL", "ü%_"]
        for second, id in enumerate(ids):
            self.insert(id, second)
        self.assertEqual(self.open().take_ids(len(ids)), ids)
        self.assertEqual(self.pending(), [])

    def test_limits_rows_and_bytes(self):
        # The id order is the reverse of the read order.
        for second, size in enumerate([10, 10, 600, 600, 1001, 1000]):
            self.insert(str(9 - second), second, "x" * size)
        self.insert("null", 9, None)
        reader = self.open()
        for _ in range(8):
            self.assertEqual(reader.ids(bytes=500), ["9", "8", "7"])
            self.assertEqual(reader.ids(rows=2), ["9", "8"])
        large, largest_allowed, null = reader.read(payload=1000)[4:]
        self.assertIsNone(large["payload"])
        self.assertRegex(large["problem"], "1001 bytes, and the limit is 1000")
        self.assertEqual(largest_allowed["payload"], b"x" * 1000)
        self.assertEqual((null["payload"], null["problem"]), (None, ""))

    def test_a_locked_row_times_out_or_is_interrupted(self):
        self.insert("a")
        patient, interrupted = self.open(), self.open()
        self.assertEqual(patient.ids(), ["a"])
        with closing(self.server.connect()) as other:
            other.cursor().execute("begin")
            other.cursor().execute("select * from outbox for update")
            with self.assertRaisesRegex(OutboxError, "(?i)lock.*timeout"):
                patient.acknowledge("a")
            with self.assertRaisesRegex(OutboxError, "connection lost"):
                interrupted.acknowledge("a", interrupt_after_ms=100)
        self.assertEqual(self.pending(), ["a"])

    def test_waits_for_a_row_that_another_relay_has_locked(self):
        for second, id in enumerate("abcd"):
            self.insert(id, second)
        reader = self.open()
        with closing(self.server.connect()) as other:
            execute = other.cursor().execute
            execute("begin")
            execute("select * from outbox where id in ('b', 'c') for update")
            self.assertEqual(reader.take_ids(1), ["a"])
            with self.assertRaisesRegex(OutboxError, "row b .* is locked"):
                self.open().read()
            execute("update outbox set processed_at = now() where id = 'b'")
            commit = Timer(0.2, execute, ["commit"])
            commit.start()
            self.assertEqual(reader.ids(), ["c", "d"])
            commit.join()

    def test_a_time_in_the_future_does_not_hide_the_lag(self):
        self.server.sql("insert into outbox (id, created_at) "
                        "values ('a', now() + interval '9' hour)")
        reader = self.open()
        reader.read()
        self.assertTrue(poll(lambda: reader.call("backlog")["lag_ms"] > 0))

    def test_a_frozen_server_times_out(self):
        self.insert("a")
        reader = self.open()
        self.server.freeze()
        self.addCleanup(self.server.thaw)
        with self.assertRaisesRegex(OutboxError, "did not respond"):
            reader.acknowledge("a")

    def test_lag_without_a_time_column_counts_from_first_sight(self):
        self.insert("a")
        reader = self.open(columns={"occurred_at": ""})
        reader.read()
        time.sleep(0.05)
        self.assertIn(reader.call("backlog")["lag_ms"], range(49, 86400000))

    def test_names_wrong_tables_and_columns(self):
        self.assert_problem('table "nope" does not exist', table="nope")
        self.assert_problem(
            r'no column "body" \(columns.payload\); its columns are id, name, ',
            columns={"payload": "body"})
        self.assert_problem("must be a nullable timestamp",
                            columns={"published_at": "name"})
        self.assert_problem("columns.published_at is not set",
                            columns={"published_at": ""})
        self.assert_problem("must be JSON, text or binary",
                            columns={"payload": "dead_at"})
        self.assert_problem("every row is skipped", columns={"skip_if": "id"})
        self.assert_problem("not unique.*ADD UNIQUE", columns={"id": "name"})
        self.server.sql("alter table outbox add unique (name)")
        self.assert_problem("allows null", columns={"id": "name"})

    def test_connection_errors_hide_the_password(self):
        for login, expected in (
                ("nobody:hunter2", "authentication failed|Access denied"),
                ("nobody:hunter2%zz", "invalid database URL"),
                ("nobody:x/hunter2", "invalid database URL")):
            problem = self.assert_problem(
                expected, url=self.server.url_of("app", login))
            self.assertNotIn("hunter2", problem)
