"""What becomes of outbox rows: events, recorded failures, or a wait."""
import json
import unittest
import uuid

from harness import poll, sql
from runtime_case import SourceCase, table

TYPED = table("event_type", name="order.typed", validate="reject",
              schema={"type": "object", "required": ["total"]})


class Rows(SourceCase):
    def test_rows_are_delivered_in_order_as_stored_and_then_marked(self):
        payloads = [f'{{ "n": {n},  "x": 1.50 }}' for n in range(30)]
        self.insert(*({"id": str(100 - n), "payload": payload,
                       "headers": '{"X-Shop": "7"}'}
                      for n, payload in enumerate(payloads)))
        node = self.start(self.endpoint("*") + self.source())
        self.eventually(lambda: [one.body.decode() for one in self.received],
                        payloads)
        self.assertEqual(self.received[0].headers["X-Shop"], "7")
        self.eventually(self.pending, [])
        self.eventually(lambda: node.metric(
            "rows_total", 'source="shop",result="published"'), 30)
        self.eventually(lambda: node.cli("sources", "--plain").stdout.split(),
                        ["shop", "postgresql-outbox", "a", "running", "0", "0",
                         "-", "-", "-", "-", "ok", "0"])

    def test_the_messages_preset_maps_class_names_and_skips_dead_letters(self):
        sql(self.app, r"""
            create table messages (
                id varchar(50) primary key, message_type varchar(20),
                message_name varchar(255), payload json,
                created_at timestamp(6), retry_count int default 0,
                processed_at timestamp(6), dead_lettered_at timestamp(6));
            insert into messages values
                ('a', 'command', 'App\Order\Ship', '2', '2026-01-02'),
                ('b', 'event', 'App\Order\Placed', '1', '2026-01-01');
            insert into messages values
                ('c', 'event', 'App\Dead', '0', '2025-01-01', 6, null, now())
            """)
        self.start(self.endpoint("App.*") + self.source(
            table="messages", preset="messages", columns=None, mode="delete"))
        self.eventually(
            lambda: [one.headers["X-Message-Name"] for one in self.received],
            [r"App\Order\Placed", r"App\Order\Ship"])
        self.assertEqual(
            sql(self.db, "select type, kind from postrider.event order by 1"),
            [("App.Order.Placed", "event"), ("App.Order.Ship", "command")])
        self.eventually(lambda: sql(self.app, "select id from messages"),
                        [("c",)])

    def test_ids_deduplicate_without_hiding_other_rows(self):
        same, other = str(uuid.uuid4()), str(uuid.uuid4())
        sql(self.app, "create table second (like outbox including all);"
            "insert into second (id, type, payload) values ('1', 'a.b', '2')")
        node = self.start(self.source(strict=True)
                          + self.source(name="two", table="second"))
        for key in same, other:
            node.api.call("POST", "/v1/events", {
                "tenant": "acme", "type": "order.paid", "id": key,
                "payload": {"a": 1, "b": 2}})
        self.insert({"id": "1"}, {"id": same, "payload": '{"b":2,"a":1}'},
                    {"id": other})
        self.eventually(node.failures, {
            other: "the id belongs to an event with another type or payload"})
        self.eventually(self.pending, [other])
        # As after a crash between our commit and the marking.
        sql(self.app, "update outbox set published_at = null")
        sql(self.app, "delete from outbox where id = %s", other)
        self.eventually(self.pending, [])
        self.eventually(lambda: sorted(self.events()),
                        sorted(["1", "outbox:two:1", same, other]))

    def test_failed_rows_are_recorded_retried_and_discarded(self):
        node = self.start(TYPED + self.source(), "api.max_body=1KiB")
        bad = {"type": ({"type": "order paid"}, "dot-separated"),
               "json": ({"payload": "{secret"}, "not valid JSON"),
               "large": ({"payload": json.dumps("x" * 2000)}, "bytes"),
               "tenant": ({"tenant": "late"}, '"late" does not exist'),
               "schema": ({"type": "order.typed"}, "total"),
               "größe 1": ({}, "visible ASCII"),
               "command": ({"kind": "command"}, "matches 0 endpoints")}
        self.insert(*({"id": id} | row for id, (row, _) in bad.items()),
                    {"id": "good"})
        self.eventually(self.pending, list(bad))
        failures = node.failures()
        self.assertEqual(list(failures), list(bad))
        for id, (_, reason) in bad.items():
            self.assertIn(reason, failures[id])
        self.assertIn("not valid JSON",
                      node.cli("sources", "failures", "shop").stdout)
        self.eventually(lambda: node.metric("failed_rows"), len(bad))
        self.assertNotIn("secret", node.log.read_text().split("acquired")[1])

        node.api.call("PUT", "/v1/tenants/late", {})
        sql(self.app, "update outbox set payload = '1' where id = 'json';"
            "delete from outbox where id = 'large'")
        self.eventually(lambda: "large" in node.failures(), False)
        self.assertEqual(node.cli("sources", "retry", "shop", "--all")
                         .returncode, 0)
        self.eventually(lambda: list(node.failures()),
                        ["type", "schema", "größe 1", "command"])
        discard = ("sources", "discard", "shop", "type", "größe 1")
        self.assertEqual(node.cli(*discard).returncode, 6)
        self.assertEqual(node.cli(*discard, "--yes").returncode, 0)
        self.eventually(lambda: list(node.failures()), ["schema", "command"])
        self.assertEqual(self.pending(), ["schema", "command"])
        self.assertCountEqual(self.events(), ["good", "json", "tenant"])
        self.assertEqual(node.cli("sources", "retry", "shop", "good")
                         .returncode, 5)
        entry = node.api.call("GET", "/v1/audit-log?limit=1")["data"][0]
        self.assertEqual(entry["action"], "source.rows_discarded")
        self.assertCountEqual(entry["after"]["row_ids"], ["type", "größe 1"])

    def test_a_strict_source_publishes_nothing_after_a_failed_row(self):
        node = self.start(TYPED + self.source(strict=True))
        self.insert({"id": "1"}, {"id": "2", "tenant": "late"}, {"id": "3"},
                    {"id": "4", "type": "order.typed"}, {"id": "5"},
                    {"id": "6", "kind": "command"}, {"id": "7"},
                    {"id": "8", "payload": "{"}, {"id": "9"})
        for blocker, published, fix in (
                ("2", "1",
                 lambda: node.api.call("PUT", "/v1/tenants/late", {})),
                ("4", "123", lambda: sql(self.app, """update outbox
                    set payload = '{"total": 1}' where id = '4'""")),
                ("6", "12345",
                 lambda: sql(self.app, "delete from outbox where id = '6'")),
                ("8", "123457", lambda: node.api.call(
                    "POST", "/v1/sources/shop/discard", {"row_ids": [8]}))):
            self.eventually(lambda: list(node.failures()), [blocker])
            self.eventually(lambda: node.status()["state"], "blocked")
            self.assertEqual("".join(sorted(self.events())), published)
            fix()
        self.eventually(self.pending, [])
        self.eventually(node.failures, {})
        self.assertEqual("".join(sorted(self.events())), "1234579")

    def test_a_source_stops_at_the_limit_of_failed_rows(self):
        self.insert(*({"id": str(n), "payload": "{"} for n in range(1003)),
                    {"id": "good"})
        node = self.start(self.source())
        self.eventually(lambda: node.status().get("state"), "blocked")
        self.assertEqual(node.status()["failed_rows"], 1000)
        self.assertIn("limit of 1000", node.status()["last_error"])
        listed = node.cli("sources", "failures", "shop", "--all", "--plain")
        self.assertEqual(len(listed.stdout.splitlines()), 1000)
        node.cli("sources", "discard", "shop", "0", "1", "2", "3", "--yes")
        self.eventually(self.pending, [str(n) for n in range(4, 1003)])
        self.assertEqual(self.events(), ["good"])

    def test_limits_slow_a_source_down_without_failing_rows(self):
        ids = self.insert_numbered(1, 60)
        node = self.start(table("tenant", id="acme") + self.endpoint("*")
                          + self.source(max_parked=0), "api.queue_limit=10",
                          "api.max_batch=10", "limits.tenant_ingest_rate=40",
                          "limits.tenant_daily_bytes=1KiB")
        self.eventually(self.events, ids)
        self.insert({"id": "large", "payload": json.dumps("x" * 1000)},
                    {"id": "small"})
        self.assertTrue(poll(
            lambda: "daily quota" in node.status().get("last_error", "")))
        self.assertEqual(node.status()["state"], "throttled")
        self.assertEqual(self.events(), ids)
        node.api.call("PATCH", "/v1/tenants/acme", {"daily_bytes": 1 << 20})
        self.eventually(self.events, ids + ["large", "small"])
        self.assertEqual(node.failures(), {})


if __name__ == "__main__":
    unittest.main()
