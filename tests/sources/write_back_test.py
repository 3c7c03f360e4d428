"""mark_when = "delivered" and retain."""
import collections
import json
import random
import signal
import subprocess
import time
import unittest

import harness
from harness import poll, sql
from runtime_case import SourceCase, table
from shared_node_case import SharedNodeCase

COLUMNS = {"order": "position", "attempts": "tries", "last_error": "error",
           "failed_at": "dead_at"}
RESET = "update outbox set tries = 0, dead_at = null"
SHORT_LEASE = ["delivery.lease=4s", "http.timeout=3500ms",
               "http.connect_timeout=3500ms"]


class WriteBackCase(SourceCase):
    def setUp(self):
        super().setUp()
        self.statuses = {}
        self.origin, self.received = self.stack.enter_context(
            harness.receiver(self.statuses))
        sql(self.app, "alter table outbox add tries int not null default 0, "
            "add error varchar(8), add dead_at timestamptz")

    def config(self, *paths, batch=None, **keys):
        return "".join(
            table("endpoint", tenant=self.tenant, uid=path, retry="50ms",
                  url=f"{self.origin}/{path}", batch=batch,
                  types=["order.*", f"only.{path}"])
            for path in paths) + self.source(
                **{"mark_when": "delivered", "columns": COLUMNS} | keys)

    def row(self):
        return sql(self.app, """
            select case when published_at is not null then 'marked' else '' end
                   || case when dead_at is not null then 'dead' else '' end,
                   tries from outbox where id = '1'""")[0]

    def requests(self):
        return collections.Counter(each.path for each in self.received)

    def count(self, name):
        return sql(self.db, f"select count(*) from postrider.{name}")[0][0]

    def command(self, node, *words):
        done = node.cli(*words)
        self.assertEqual(done.returncode, 0, done.stderr)

    def endpoint_id(self, node, uid):
        return next(one["id"] for one in node.api.call(
            "GET", f"/v1/endpoints?tenant={self.tenant}")["data"]
            if one["uid"] == uid)

    def dead_letter(self):
        """Row 1 reaches /a, and fails twice at /b."""
        self.statuses["/b"] = 500
        self.insert({"id": "1"})
        node = self.run_source(self.config("a", "b"))
        self.eventually(self.row, ("dead", 2))
        return node


class OneNode(WriteBackCase, SharedNodeCase):
    def run_source(self, text):
        return self.load(text)

    def dead_letters(self, node, action):
        self.command(node, "dead-letters", action, "--tenant", self.tenant,
                     "--yes")

    def test_a_replay_clears_the_failure_and_a_cleared_mark_is_reported(self):
        node = self.dead_letter()
        self.statuses.clear()
        event, = node.api.call(
            "GET", f"/v1/events?tenant={self.tenant}")["data"]
        node.api.call("POST", f"/v1/events/{event['id']}/replay", {})
        self.eventually(self.row, ("marked", 2))
        sql(self.app, "update outbox set published_at = null")
        self.eventually(self.row, ("marked", 2))
        self.await_log("not sent again: 1 (1)")

    def test_the_ids_of_an_event_may_span_a_raised_sequence(self):
        self.dead_letter()
        sql(self.db, "update postrider.event set last_delivery = 1e13 "
            "where tenant = %s", self.tenant)
        self.statuses.clear()
        sql(self.app, RESET)
        self.eventually(self.row, ("marked", 0))

    def test_a_reset_after_a_purge_publishes_the_row_anew(self):
        node = self.dead_letter()
        self.dead_letters(node, "purge")
        self.statuses.clear()
        sql(self.app, RESET)
        self.eventually(self.row, ("marked", 0))
        self.assertEqual(self.requests(), {"/a": 2, "/b": 3})

    def test_a_row_fails_if_a_dead_letter_was_purged_while_it_waited(self):
        self.statuses["/b"] = 500
        node = self.load(self.config("a", "b") + table(
            "endpoint", tenant=self.tenant, uid="c", url=self.origin,
            types=["c"]))
        for uid in "a", "c":
            self.command(node, "endpoints", "pause",
                         self.endpoint_id(node, uid))
        self.insert({"id": "1"}, {"id": "2", "type": "c"})
        self.eventually(self.row, ("", 2))
        self.dead_letters(node, "purge")
        self.command(node, "endpoints", "resume", self.endpoint_id(node, "a"))
        self.eventually(self.row, ("dead", 2))
        self.assertEqual(sql(self.app, "select error from outbox order by id"),
                         [("purged",), (None,)])
        self.statuses.clear()
        sql(self.app, RESET)
        self.eventually(self.pending, ["2"])

    def test_failed_at_and_skip_if_may_differ(self):
        self.statuses["/b"] = 500
        self.insert({"id": "skipped", "kind": "event"}, {"id": "1"})
        self.load(self.config("b", columns=COLUMNS | {"skip_if": "kind"}))
        self.eventually(self.row, ("dead", 2))
        self.statuses.clear()
        sql(self.app, RESET)
        self.eventually(self.pending, ["skipped"])
        self.assertEqual(self.requests(), {"/b": 3})

    def test_without_a_failure_column_the_row_waits_for_a_retry(self):
        self.statuses["/b"] = 500
        self.insert({"id": "1", "type": "only.b"})
        node = self.load(self.config("a", "b", mode="delete",
                                     columns=COLUMNS | {"failed_at": ""}))
        self.eventually(self.row, ("", 2))
        self.insert({"id": "2", "type": "only.a"}, {"id": "3", "type": "none"},
                    {"id": "4", "payload": "{"})
        self.eventually(self.pending, ["1", "4"])
        shop = self.id_of("shop")
        self.eventually(lambda: list(node.failures(shop)), ["4"])
        self.command(node, "sources", "discard", shop, "4", "--yes")
        self.statuses.clear()
        self.dead_letters(node, "retry")
        self.eventually(self.pending, [])
        self.assertEqual(self.requests(), {"/a": 1, "/b": 3})

    def test_retain_deletes_only_rows_that_were_marked_long_ago(self):
        self.insert_numbered(1, 2500)
        sql(self.app, "update outbox set published_at = now() - interval '2 d'")
        self.insert({"id": "recent"}, {"id": "bad", "payload": "{"},
                    {"id": "dead"})
        sql(self.app, "update outbox set dead_at = '2000-01-01' "
            "where id = 'dead'")
        self.load(self.config("a", retain="1d"))
        self.eventually(self.pending, ["bad", "dead"])
        self.eventually(
            lambda: sql(self.app, "select id from outbox order by id limit 4"),
            [("bad",), ("dead",), ("recent",)])

    def test_a_purge_that_fails_does_not_stop_the_source(self):
        self.insert({"id": "old"})
        sql(self.app, "update outbox set published_at = '2000-01-01';"
            "create table note (id text references outbox);"
            "insert into note values ('old')")
        self.insert({"id": "1"})
        self.load(self.source(retain="1d"))
        self.eventually(self.pending, [])
        self.await_log("foreign key")


class OwnNodes(WriteBackCase):
    """Tests that stop nodes, or read or change the whole database."""

    def run_source(self, text):
        return self.start(text)

    def test_a_reset_repeats_the_schedule_for_the_failed_endpoint_only(self):
        node = self.dead_letter()
        self.assertEqual(sql(self.app, "select error from outbox"),
                         [("HTTP 500",)])
        sql(self.app, RESET)
        self.eventually(self.row, ("dead", 2))
        self.assertEqual(self.requests(), {"/a": 1, "/b": 4})
        self.assertIn('"event_key":"1"', node.log.read_text())
        self.assertNotIn("not sent again", node.log.read_text())
        node.stop()
        self.statuses.clear()
        sql(self.app, RESET)
        self.start(self.config("a", "b"), name="b")
        self.eventually(self.row, ("marked", 0))
        self.assertEqual(self.requests(), {"/a": 1, "/b": 5})
        self.eventually(lambda: self.count("source_row"), 0)

    def test_a_batch_marks_only_the_rows_that_it_delivered(self):
        self.statuses["/b"] = 400
        ids = self.insert_numbered(2, 799)
        sql(self.app, "update outbox set type = 'only.a'")
        self.insert({"id": "1"}, {"id": "last"})
        # Only hundreds of successes at once are stored as a pack.
        self.start(self.config(
            "a", "b", batch={"max_events": 400, "max_wait_ms": 1000}))
        self.eventually(self.pending, ["1", "last"])
        self.eventually(lambda: self.count("source_row where failed"), 2)
        self.assertGreater(self.count("packed_attempt"), 0)
        self.statuses.clear()
        sql(self.app, RESET)
        self.eventually(self.pending, [])
        self.assertEqual(
            [item["event_key"] for each in self.received if each.path == "/a"
             for item in json.loads(each.body)], [*ids, "1", "last"])

    def test_two_nodes_that_are_killed_mark_only_delivered_rows(self):
        choose = random.Random(1)
        text = self.config("a")
        nodes = {name: self.start(text, *SHORT_LEASE, name=name)
                 for name in "ab"}
        ids = []
        for turn in range(3):
            ids += self.insert_numbered(40 * turn + 1, 40 * turn + 40)
            self.eventually(lambda: ids[-1] in self.events(), True)
            time.sleep(choose.random() / 4 * (turn % 2))
            (owner,), = sql(self.db, "select owner_name from postrider.source")
            nodes[owner].stop(signal.SIGKILL)
            marked = set(ids) - set(self.pending())
            self.assertLessEqual(marked, {
                each.headers["X-Postrider-Event-Key"]
                for each in list(self.received)})
            nodes[owner] = self.start(text, *SHORT_LEASE, name=owner)
        self.eventually(self.pending, [])
        self.assertEqual(self.events(), ids)
        self.eventually(lambda: self.count("source_row"), 0)

    def test_a_second_node_takes_over_waiting_and_failed_rows(self):
        self.statuses["/b"] = 500
        text = self.config("a", "b")
        first = self.start(text, *SHORT_LEASE)
        paused = self.endpoint_id(first, "a")
        self.command(first, "endpoints", "pause", paused)
        self.insert({"id": "1", "type": "only.b"},
                    {"id": "2", "type": "only.a"})
        self.eventually(lambda: self.count("source_row where failed"), 1)
        second = self.start(text, *SHORT_LEASE, name="b")
        first.stop(signal.SIGKILL)
        self.statuses.clear()
        sql(self.app, RESET)
        self.eventually(self.pending, ["2"])
        self.command(second, "endpoints", "resume", paused)
        self.eventually(self.pending, [])
        self.eventually(lambda: self.count("source_row"), 0)
        self.assertEqual(self.events(), ["1", "2"])
        self.assertEqual(self.requests(), {"/a": 1, "/b": 3})

    def test_each_write_to_the_ledger_can_be_interrupted(self):
        """Every second statement fails, as if the node had died before it."""
        sql(self.db, """
            create sequence writes;
            create function interrupt() returns trigger language plpgsql as $$
            begin
              if nextval('public.writes') % 2 = 1 then raise 'stop'; end if;
              return null;
            end $$;
            create trigger interrupt before insert or delete
              on postrider.source_row execute function interrupt()""")
        self.dead_letter()
        self.eventually(lambda: self.count("source_row where failed"), 1)
        self.statuses.clear()
        sql(self.app, RESET)
        self.eventually(self.row, ("marked", 0))
        self.eventually(lambda: self.count("source_row"), 0)
        self.assertEqual(self.requests(), {"/a": 1, "/b": 3})

    def test_a_row_is_in_the_ledger_before_its_failure_is_written(self):
        """Otherwise a crash would leave a failed row that no owner follows."""
        sql(self.db, "alter table postrider.source_row add constraint refuse "
            "check (false)")
        self.statuses["/b"] = 400
        self.insert({"id": "1"})
        node = self.start(self.config("b"))
        self.assertTrue(poll(lambda: "retrying: " in node.log.read_text()))
        self.assertEqual(self.row(), ("", 0))
        sql(self.db, "alter table postrider.source_row drop constraint refuse")
        self.eventually(self.row, ("dead", 1))

    def test_an_orderly_stop_stores_new_rows(self):
        node = self.start(self.config("a"))
        self.command(node, "endpoints", "pause", self.endpoint_id(node, "a"))
        self.insert({"id": "1"})
        self.eventually(lambda: node.metric(
            "rows_total", 'source="shop",result="published"'), 1)
        self.assertEqual(node.stop(), 0)
        self.assertEqual(self.count("source_row"), 1)

    def test_rows_behind_and_among_waiting_ones_are_found(self):
        sql(self.app, "create index on outbox (position)")
        node = self.start(self.config("a", "b"))
        self.command(node, "endpoints", "pause", self.endpoint_id(node, "b"))
        # Enough for polls to start near the end of the table.
        self.insert(*({"id": f"w{n}", "type": "only.b"} for n in range(21000)))
        self.eventually(lambda: self.count("source_row"), 21000)
        for position in 99999, 0:
            sql(self.app, "insert into outbox (position, id, type, payload) "
                "overriding system value values (%s, %s, 'only.a', '1')",
                position, position)
            self.eventually(lambda: sql(
                self.app, "select count(*) from outbox where type = 'only.a' "
                "and published_at is null"), [(0,)])
        self.assertEqual(self.requests(), {"/a": 2})
        self.assertEqual(
            node.metric("rows_total", 'source="shop",result="duplicate"'), 0)

    def test_wrong_settings_are_named(self):
        file = self.folder / "check.toml"
        sql(self.app, "alter table outbox add at timestamptz not null")
        for keys, message in [
                ({"mark_when": "deliverd"}, "published, delivered"),
                ({"kind": "postgresql-replication"}, "needs a polled table"),
                ({"retain": "0s"}, "1s to 3650d"),
                ({"retain": "1d", "mode": "delete"}, 'needs mode = "mark"'),
                ({"columns": {"failed_at": "at"}}, "must allow null"),
                ({"columns": {"attempts": "n"}}, 'no column "n"'),
                ({"columns": {"attempts": "error"}}, "must be an integer")]:
            file.write_text(table("tenant", id="acme") + self.config(**keys))
            done = subprocess.run(
                [harness.BINARY, "check-config", str(file), "--connect",
                 "--set", f"storage.secret_key_file={harness.MASTER_KEY}"],
                env=harness.environment(self.db), capture_output=True,
                text=True, timeout=harness.TIMEOUT, check=False)
            self.assertEqual(done.returncode, 3, keys)
            self.assertIn(message, done.stdout + done.stderr)


if __name__ == "__main__":
    unittest.main()
