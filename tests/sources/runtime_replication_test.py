"""Nodes that relay a replicated outbox, whose rows may be gone when read."""
import signal
import unittest

from harness import sql
from runtime_case import OUTBOX, StreamCase


class Replication(StreamCase):
    def start_stream(self, *settings, **keys):
        node = self.start(self.source(kind="postgresql-replication", **keys),
                          *settings)
        self.eventually(lambda: sql(
            self.app, "select slot_name from pg_replication_slots"),
            [("postrider_shop",)])
        return node

    def insert_and_delete(self, id, tenant):
        sql(self.app, "insert into outbox (id, tenant, type, payload) "
            "values (%s, %s, 'a.b', '[1, 2]'); "
            "delete from outbox where id = %s", id, tenant, id)

    def test_a_deleted_row_is_retried_from_its_copy_after_a_crash(self):
        self.insert({"id": "1"})
        node = self.start_stream("delivery.lease=2s", "http.timeout=1s",
                                 "http.connect_timeout=1s")
        self.insert_and_delete("2", "late")
        self.insert({"id": "3"})
        self.eventually(lambda: sorted(self.events()), ["1", "3"])
        self.eventually(lambda: list(node.failures()), ["2"])
        self.eventually(lambda: "retained_wal_bytes" in node.status(), True)
        node.stop(signal.SIGKILL)
        node = self.start_stream()
        node.api.call("PUT", "/v1/tenants/late", {})
        node.api.call("POST", "/v1/sources/shop/retry", {"all": True})
        self.eventually(node.failures, {})
        self.assertEqual(sql(self.db, "select convert_from(payload, 'UTF8') "
                             "from postrider.event where tenant = 'late'"),
                         [("[1, 2]",)])
        self.assertEqual(self.pending(), ["1", "3"])

    def test_a_strict_stream_resumes_after_a_fix_or_a_discard(self):
        node = self.start_stream(strict=True)
        self.insert({"id": "1", "payload": "{"}, {"id": "2"})
        self.insert_and_delete("3", "nobody")
        self.insert({"id": "4"})
        self.eventually(lambda: list(node.failures()), ["1"])
        self.assertEqual(self.events(), [])
        sql(self.app, "update outbox set payload = '{}' where id = '1'")
        self.eventually(lambda: list(node.failures()), ["3"])
        self.assertEqual(sorted(self.events()), ["1", "2"])
        node.api.call("POST", "/v1/sources/shop/discard", {"all": True})
        self.eventually(lambda: sorted(self.events()), ["1", "2", "4"])
        self.assertEqual(node.failures(), {})

    def test_where_selects_the_same_rows_as_a_query(self):
        sql(self.app, """create extension citext;
            alter table outbox add queue citext default 'hooks',
                add urgent bool default true, add shard numeric default 1,
                add region char(4) default 'eu'""")
        changes = ("queue", "'HOOKS'"), ("queue", "'it''s'"), (
            "shard", "1.0"), ("queue", "'mail'"), ("queue", "null"), (
            "urgent", "false"), ("shard", "2"), ("region", "'us'")

        def insert(prefix):
            for n, (column, value) in enumerate([*changes, ("shard", "1")]):
                sql(self.app, f"insert into outbox (id, type, payload, {column}"
                    f") values ('{prefix}{n}', 'a.b', '1', {value})")

        insert("copied")
        self.start_stream(mode="delete", where={
            "queue": ["hooks", "it's"], "urgent": True, "shard": 1,
            "region": "eu"})
        insert("streamed")
        both = "copied", "streamed"
        self.eventually(self.pending,
                        [f"{way}{n}" for way in both for n in range(3, 8)])
        self.assertEqual(sorted(self.events()),
                         [f"{way}{n}" for way in both for n in (0, 1, 2, 8)])

    def test_where_asks_the_table_about_a_value_that_was_renamed(self):
        sql(self.app, "create type queue as enum ('old', 'mail'); "
            "alter table outbox add queue queue default 'old'")
        self.start_stream(where={"queue": "old"}).stop()
        self.insert_numbered(1, 3)
        sql(self.app, "update outbox set queue = 'mail' where id = '1'; "
            "delete from outbox where id = '2'; "
            "alter type queue rename value 'old' to 'new'")
        node = self.start_stream(where={"queue": "new"})
        self.eventually(self.events, ["3"])
        self.eventually(lambda: list(node.failures()), ["2"])

    def test_where_needs_replicated_columns(self):
        sql(self.app, "alter table outbox add queue text, "
            "add derived text generated always as (lower(type)) stored; "
            "create publication postrider_shop "
            "for table outbox (id, type, payload)")
        node = self.start(self.source(kind="postgresql-replication",
                                      where={"derived": "a", "queue": "a"}))
        self.eventually(lambda: node.status().get("state"), "failing")
        self.assertRegex(node.status()["last_error"],
                         'where column "derived" is generated.*'
                         'omits the where column "queue"')

    def test_a_replaced_table_is_followed_while_the_old_one_gets_rows(self):
        self.start_stream()
        sql(self.app, f"alter table outbox rename to old; {OUTBOX}; "
            "alter publication postrider_shop add table outbox; " + "".join(
                f"insert into {name} (id, type, payload) values ({n}, 'a', 1);"
                for n, name in enumerate(["outbox", "old", "outbox"])))
        self.eventually(lambda: sorted(self.events()), ["0", "1", "2"])


if __name__ == "__main__":
    unittest.main()
