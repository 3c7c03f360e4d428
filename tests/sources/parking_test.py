"""Parked rows of polled and replicated tables."""
import itertools
import unittest

from harness import poll, sql
from parking_cases import LARGE, QUOTA, ParkingCases, numbers
from runtime_case import SourceCase, StreamCase


class TableCases(ParkingCases):
    settings = {}
    ids = itertools.count()

    def shared_source(self, **keys):
        return self.source(**self.settings | keys)

    def produce(self, tenant, payloads):
        self.insert(*({"id": str(next(self.ids)), "tenant": tenant,
                       "payload": payload} for payload in payloads))

    def check_while_parked(self, node):
        self.eventually(lambda: len(self.pending()), 6)

    def test_rows_are_marked_once_they_are_published(self):
        self.produce("free", numbers(0, 60))
        self.produce("acme", ["0"])
        self.start_shared("limits.tenant_ingest_rate=20")
        self.await_payloads("free", numbers(0, 60))
        self.eventually(self.pending, [])
        tenants = [row[0] for row in sql(
            self.db,
            "select tenant from postrider.event order by first_delivery")]
        self.assertLess(tenants.index("acme"), 60)


class Polled(TableCases, SourceCase):
    def test_a_tenant_with_many_endpoints_lets_other_rows_pass(self):
        self.start_shared().stop()
        sql(self.db, """
            with made as (
              insert into postrider.endpoint (public_id, tenant, url, partition)
              select gen_random_uuid(), 'free', %s, 0
              from generate_series(1, 1000) returning id
            ), paused as (
              insert into postrider.endpoint_health
                (endpoint, partition, paused)
              select id, 0, true from made)
            insert into postrider.subscription (tenant, pattern, endpoint)
            select 'free', '*', id from made""", self.origin)
        self.produce("free", numbers(0, 60))
        self.produce("acme", ["0"])
        self.start_shared()
        self.await_payloads("free", numbers(0, 60))
        self.eventually(self.pending, [])
        tenants = [row[0] for row in sql(
            self.db,
            "select tenant from postrider.event order by first_delivery")]
        self.assertLess(tenants.index("acme"), 60)

    def test_a_new_owner_knows_which_quotas_are_used_up(self):
        limits = {"month": {"monthly_events": 2}, "day": {"daily_bytes": 2}}
        node = self.start("")
        for tenant, limit in limits.items():
            node.api.call("PUT", f"/v1/tenants/{tenant}", limit)
            self.produce(tenant, numbers(0, 5))
        node.reload(self.source())
        self.await_parked(node, 6)
        self.eventually(lambda: sql(
            self.db, "select events from postrider.monthly_events union all "
            "select bytes from postrider.daily_bytes"), [(2,), (2,)])
        self.assertEqual(node.stop(), 0)
        node = self.start(self.source())
        self.produce("acme", ["1"])
        self.await_payloads("acme", ["1"])
        self.assertEqual(list(map(self.payloads, limits)), [["0", "1"]] * 2)

    def test_limits_that_cannot_be_read_are_reported(self):
        node = self.start("")
        sql(self.db, "alter table postrider.daily_bytes rename bytes to other")
        self.produce("acme", ["1"])
        node.reload(self.source())
        self.eventually(lambda: node.status().get("state"), "failing")
        self.assertRegex(node.status()["last_error"], "limits.*bytes does not")
        self.assertEqual(self.payloads("acme"), [])
        sql(self.db, "alter table postrider.daily_bytes rename other to bytes")
        self.await_payloads("acme", ["1"])

    def test_the_rows_stay_the_applications(self):
        self.produce("free", [LARGE, "1", "2", "3"])
        node = self.start_shared(QUOTA)
        self.await_parked(node, 4)
        sql(self.app, "update outbox set payload = '9' where payload = '2';"
            "delete from outbox where payload in (%s, '3')", LARGE)
        self.await_payloads("free", ["1", "9"])

    def test_a_retried_row_is_parked_and_holds_up_no_other_request(self):
        self.produce("free", ["{"])
        self.produce("acme", ["["])
        node = self.start_shared(QUOTA)
        self.eventually(lambda: len(node.failures()), 2)
        sql(self.app, "update outbox set payload = "
            "case tenant when 'free' then %s else '1' end", LARGE)
        node.cli("sources", "retry", "shop", "--all").check_returncode()
        self.await_payloads("acme", ["1"])
        self.await_parked(node, 1)
        self.assertEqual(node.failures(), {})

    def test_a_deleted_tenants_rows_do_not_block_the_source(self):
        self.produce("gone", [LARGE, *numbers(0, 1100)])
        node = self.start_shared(QUOTA)
        self.await_parked(node, 1101)
        sql(self.app, "delete from outbox where payload = %s", LARGE)
        poll(lambda: "so have too many others" in node.status()["last_error"])
        self.produce("acme", ["1"])
        self.await_payloads("acme", ["1"])
        self.assertEqual((node.status()["failed_rows"],
                          node.status()["parked_rows"]), (500, 600))

        # The failed rows leave no room, but valid rows still go in batches.
        self.produce("free", [LARGE, *numbers(0, 302)])
        self.await_parked(node, 903)
        sql(self.app, "update outbox set payload = '{' "
            "where tenant = 'free' and payload = '300'")
        node.api.call("PATCH", "/v1/tenants/free", {"daily_bytes": 10**6})
        self.await_parked(node, 602)
        self.assertEqual(self.payloads("free"), [LARGE, *numbers(0, 300)])
        self.assertLess(sql(self.db, "select count(distinct xmin::text) from "
                            "postrider.event where tenant = 'free'")[0][0], 20)


class WrittenBack(TableCases, SourceCase):
    settings = {"mark_when": "delivered"}
    test_at_the_bound_all_wait_and_nothing_is_dropped = None


class Replicated(TableCases, StreamCase):
    settings = {"kind": "postgresql-replication", "mode": "mark",
                "columns": {"tenant": "tenant", "order": "position"}}
    test_at_the_bound_all_wait_and_nothing_is_dropped = None

    def test_a_strict_source_first_publishes_what_was_parked(self):
        self.produce("free", [LARGE])
        node = self.start_shared(QUOTA)
        self.await_parked(node, 1)
        self.assertEqual(node.stop(), 0)
        self.produce("acme", ["1"])
        node = self.start_shared(QUOTA, strict=True)
        poll(lambda: "no longer allow parking" in node.log.read_text())
        self.eventually(lambda: node.status()["condition"].get("cause"),
                        "throttled")
        self.assertEqual(self.payloads("acme"), [])
        node.api.call("PATCH", "/v1/tenants/free", {"daily_bytes": 10**6})
        self.await_payloads("acme", ["1"])
        self.assertEqual(self.payloads("free"), [LARGE])

    def test_rows_that_an_operator_deletes_make_room(self):
        self.produce("free", [LARGE, "1", LARGE, "2"])
        node = self.start_shared(QUOTA)
        self.await_parked(node, 4)
        sql(self.db, "delete from postrider.source_parked where number <= 2")
        self.await_parked(node, 2)
        node.api.call("PATCH", "/v1/tenants/free", {"daily_bytes": 10**6})
        self.await_payloads("free", [LARGE, "2"])

    def test_copies_wait_for_older_nodes_and_protect_their_source(self):
        sql(self.db, "insert into postrider.node (id, name, role, migrations, "
            "lease_ms) values (gen_random_uuid(), 'old', 'api', 131, 600000)")
        self.produce("free", [LARGE])
        self.produce("acme", ["1"])
        node = self.start_shared(QUOTA)
        poll(lambda: node.status().get("last_error", "").endswith("bytes)"))
        self.assertEqual(self.payloads("acme"), [])
        sql(self.db, "delete from postrider.node where name = 'old'")
        self.await_payloads("acme", ["1"])

        node.reload("")
        self.eventually(lambda: node.status()["state"], "unowned")
        refusal = node.api.request("DELETE", "/v1/sources/shop")
        self.assertIn("parked rows", refusal.json()["detail"])
        sql(self.db, "delete from postrider.source_parked")
        node.api.call("DELETE", "/v1/sources/shop")


if __name__ == "__main__":
    unittest.main()
