"""Filters that take too long for publishing are applied in the background."""
import json
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from datetime import datetime, timedelta, timezone

import psycopg2
from harness import node, poll_equal, receiver, sql
from node_case import NodeCase

# With `costly`, ten values are compared with each of 30,000 elements.
ELEMENTS = 30_000


def wanting(value):
    return {"payload": {"tags": [value, *range(100, 109)]}}


def costly(n, *tags):
    return {"n": n, "tags": [0] * ELEMENTS + list(tags)}


def cheap(n, *tags):
    return {"n": n, "tags": list(tags)}


class Deferred(NodeCase):
    @classmethod
    def setUpClass(cls):
        cls.origin, cls.received = cls.enterClassContext(receiver({}))
        super().setUpClass()

    def endpoint(self, name, pattern=None, **fields):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "types": ["*"], "uid": name,
            "url": f"{self.origin}/{self.tenant}/{name}",
            "filter": pattern, **fields})["id"]

    def publish(self, payload, **fields):
        return self.api.call("POST", "/v1/events", {
            "tenant": self.tenant, "type": "a.b", "payload": payload, **fields})

    def publish_in_sql(self, payload):
        sql(self.db, "select postrider.publish(%s, 'a.b', %s::text)",
            self.tenant, json.dumps(payload))

    def arrived(self, name=""):
        return [json.loads(one.body)["n"] for one in list(self.received)
                if one.path.startswith(f"/{self.tenant}/{name}")]

    def deferred(self):
        return sql(self.db, """
            select count(*) from postrider.scheduled_delivery
            where tenant = %s""", self.tenant)[0][0]

    def deliveries(self, event):
        return self.api.call("GET", f"/v1/deliveries?event={event}")["data"]

    @contextmanager
    def no_background_filtering(self):
        with closing(psycopg2.connect(self.db)) as holder:
            holder.cursor().execute("select pg_advisory_lock(7305452061)")
            yield
        poll_equal(self.deferred, 0)

    def test_every_way_of_publishing_keeps_filters_and_order(self):
        self.endpoint("one", wanting(1))
        self.endpoint("two", wanting(2))
        self.endpoint("all")
        with self.no_background_filtering():
            self.publish_in_sql(costly(0, 1))
            self.assertEqual(self.deferred(), 2)
            self.publish(cheap(1, 1, 2))
            self.publish(costly(2, 2))
            self.publish_in_sql(cheap(3, 1))
            self.publish(cheap(4), endpoint_ids=["two"])
            self.api.call("POST", "/v1/events/batch", [
                {"tenant": self.tenant, "type": "a.b", "payload": payload}
                for payload in (costly(5), cheap(6, 2), cheap(7, 1))])
            self.publish(cheap(8, 1))
            poll_equal(lambda: self.arrived("all"), [0, 1, 2, 3, 5, 6, 7, 8])
            self.assertEqual(self.arrived("one") + self.arrived("two"), [])
        poll_equal(lambda: self.arrived("one"), [0, 1, 3, 7, 8])
        poll_equal(lambda: self.arrived("two"), [1, 2, 4, 6])

    def test_a_delivery_that_does_not_match_leaves_no_trace(self):
        wanted = self.endpoint("one", wanting(1))
        self.endpoint("two", wanting(2))
        with self.no_background_filtering():
            event = self.publish(costly(0, 1), id="key")
            self.assertEqual(event["deliveries"], 2)
            self.assertEqual(
                [one["state"] for one in self.deliveries(event["id"])],
                ["scheduled"] * 2)
        poll_equal(lambda: [(one["endpoint"], one["state"])
                            for one in self.deliveries(event["id"])],
                   [(wanted, "succeeded")])
        self.assertEqual(self.publish(costly(0, 1), id="key")["deliveries"], 1)

    def test_waiting_reports_that_no_deferred_filter_matched(self):
        self.endpoint("one", wanting(1))
        event = {"tenant": self.tenant, "type": "a.b", "payload": costly(0)}
        # A node that stops ends the wait.
        with ThreadPoolExecutor() as pool, node(
                self.db, "node.name=waiting", "node.role=api") as (api, _):
            with self.no_background_filtering():
                response = pool.submit(
                    api.call, "POST", "/v1/events?wait=60s", event)
                poll_equal(self.deferred, 1)
        waited = response.result()
        self.assertEqual(
            (waited["deliveries"], waited["outcome"], waited["outcomes"]),
            (1, "no_receiver", []))

    def test_many_slow_filters_on_a_small_event_are_deferred(self):
        for i in range(40):
            self.endpoint(f"e{i}", {"payload": {"name": [
                {"wildcard": f"*{i}*{j}*{'x' * 200}*y*"} for j in range(31)]}})
        with self.no_background_filtering():
            self.publish_in_sql({"n": 0, "name": ["-"] * 20})
            self.assertGreater(self.deferred(), 0)
        self.assertEqual(self.arrived(), [])

    def test_routes_carry_few_large_filters_and_all_are_applied(self):
        values = [f"value-{i}" for i in range(400)]
        self.endpoint("model", {"payload": {"v": values}})
        sql(self.db, """
            with made as (
              insert into postrider.endpoint
                (public_id, tenant, url, partition, filter, filter_predicate,
                 filter_cost)
              select gen_random_uuid(), tenant, url, partition, filter,
                     filter_predicate, filter_cost
              from postrider.endpoint, generate_series(1, 149)
              where tenant = %s returning id, tenant)
            insert into postrider.subscription (tenant, pattern, endpoint)
            select tenant, '*', id from made""", self.tenant)
        self.assertEqual(sql(self.db, """
            select count(*) from unnest((postrider.route_events(
              %s, '{a,a}')).predicates) as p where pg_column_size(p) > 2048""",
                             [self.tenant] * 2), [(128,)])
        self.publish({"n": 0, "v": "other"})
        self.api.call("POST", "/v1/events/batch", [
            {"tenant": self.tenant, "type": "a.b", "payload": {"n": n, "v": v}}
            for n, v in ((1, "other"), (2, values[-1]))])
        poll_equal(self.deferred, 0)
        poll_equal(self.arrived, [2] * 150)

    def test_an_order_group_waits_together(self):
        self.endpoint("one", wanting(1), order_group="g")
        self.endpoint("two", types=["other"], order_group="g")
        with self.no_background_filtering():
            self.publish(costly(0, 1))
            self.publish(cheap(1), type="other")
            self.assertEqual(self.deferred(), 2)
        poll_equal(self.arrived, [0, 1])

    def test_removing_the_filter_lets_nothing_pass(self):
        endpoint = self.endpoint("one", wanting(1))
        with self.no_background_filtering():
            self.publish(costly(0, 1))
            self.api.call("PATCH", f"/v1/endpoints/{endpoint}",
                          {"filter": None})
            self.publish(cheap(1))
            self.assertEqual(self.deferred(), 2)
        poll_equal(self.arrived, [0, 1])

    def test_only_a_matching_delivery_can_be_cancelled_and_retried(self):
        wanted = self.endpoint("one", wanting(1))
        self.endpoint("two", wanting(2))
        with self.no_background_filtering():
            event = self.publish(costly(0, 1))["id"]
            for one in self.deliveries(event):
                response = self.api.request(
                    "POST", f"/v1/deliveries/{one['id']}/cancel", {})
                self.assertEqual(response.status,
                                 200 if one["endpoint"] == wanted else 404)
        self.assertEqual([one["state"] for one in self.deliveries(event)],
                         ["cancelled"])

    def test_a_scheduled_event_is_filtered_and_holds_up_nothing(self):
        self.endpoint("one", wanting(1))
        self.endpoint("two", wanting(2))
        tomorrow = datetime.now(timezone.utc) + timedelta(days=1)
        self.publish(costly(0, 1), deliver_at=tomorrow.isoformat())
        self.publish(cheap(1, 1, 2))
        poll_equal(self.arrived, [1, 1])
        sql(self.db, """update postrider.scheduled_delivery set due_at = now()
                        where tenant = %s""", self.tenant)
        poll_equal(self.deferred, 0)
        poll_equal(lambda: self.arrived("one"), [1, 0])
        self.assertEqual(self.arrived("two"), [1])

    def test_a_scheduled_event_does_not_pass_a_deferred_one(self):
        self.endpoint("one", wanting(1))
        self.endpoint("all")
        with self.no_background_filtering():
            self.publish(costly(0, 1))
            soon = datetime.now(timezone.utc) + timedelta(seconds=1)
            self.publish(cheap(1, 1), deliver_at=soon.isoformat())
            poll_equal(lambda: self.arrived("all"), [0, 1])
            self.assertEqual(self.deferred(), 2)
        poll_equal(lambda: self.arrived("one"), [0, 1])

    def test_a_command_is_never_deferred(self):
        self.endpoint("one", wanting(1))
        self.endpoint("two", wanting(2))
        with self.no_background_filtering():
            event = self.publish(costly(0, 2), kind="command")
            self.assertEqual((event["deliveries"], self.deferred()), (1, 0))

    def test_nothing_is_deferred_while_an_older_node_runs(self):
        self.endpoint("one", wanting(1))
        sql(self.db, """
            insert into postrider.node
              (id, name, migrations, role, lease_ms, heartbeat_at)
            values (gen_random_uuid(), 'old', 131, 'api', 3600000, now())""")
        self.addCleanup(sql, self.db,
                        "delete from postrider.node where name = 'old'")
        self.assertEqual(self.publish(costly(0))["deliveries"], 0)

    def test_two_nodes_send_each_once_and_in_order(self):
        self.endpoint("one", wanting(1))
        with node(self.db, "node.name=second"):
            for n in range(12):
                self.publish((cheap if n % 3 else costly)(n, n % 2))
            poll_equal(self.arrived, list(range(1, 12, 2)))


if __name__ == "__main__":
    unittest.main()
