"""The API's lists are the same before and after `migrate distribute`."""
import itertools
import random
import unittest
from datetime import UTC, datetime, timedelta

from citus_cluster import CitusCluster
from harness import node, poll, postrider, receiver, sql

STATES = ("queued", "retrying", "held", "succeeded", "failed", "cancelled",
          "scheduled")
SHARED = ("tenant", "endpoint", "type", "code", "code_class", "error", "reason",
          "since", "until")
LISTS = {"deliveries": (*SHARED, "event", "state", "attempt_gte", "include"),
         "attempts": (*SHARED, "event", "outcome"),
         "dead-letters": (*SHARED, "include"),
         "events": ("tenant", "type", "since", "until")}

# Packs in one shard, with more ties than a page or a replay step has rows.
LARGE_PACKS = """
insert into postrider.tenant (id) values ('a');
insert into postrider.endpoint (public_id, tenant, partition, url)
select gen_random_uuid(), 'a', 7, 'https://127.0.0.1:1/'
from generate_series(1, 60);
insert into postrider.subscription (tenant, pattern, endpoint)
select tenant, '*', id from postrider.endpoint;
select from postrider.publish_many(array_fill('a'::text, '{70}'),
  array_fill('a.b'::text, '{70}'), array_fill('{}'::bytea, '{70}'));
with gone as (delete from postrider.delivery returning *)
insert into postrider.success
select now(), id >> 12, endpoint, 1, partition, 204, 'first',
       array_agg(id order by id), array_agg(event order by id), array_agg(0),
       array_agg(0)
from gone group by 2, 3, 5"""


def in_hours(hours):
    return f"{datetime.now(UTC) + timedelta(hours=hours):%FT%TZ}"


def fill(db):
    """Makes deliveries in every state; returns an endpoint and an event."""
    statuses = {"/ok": 204, "/rejects": 400, "/fails": 503, "/paused": 204}
    with receiver(statuses) as (origin, _), node(db) as (api, _):
        endpoints = {}
        for tenant, path in itertools.product("ab", statuses):
            api.call("PUT", f"/v1/tenants/{tenant}", {})
            endpoints[tenant, path] = api.call("POST", "/v1/endpoints", {
                "tenant": tenant, "url": origin + path, "types": ["*"],
                "retry": "1h"})["id"]
        api.call("POST", f"/v1/endpoints/{endpoints['a', '/paused']}/pause", {})
        events = [api.call("POST", "/v1/events", {
            "tenant": tenant, "type": kind, "payload": {}, **more})["id"]
            for tenant in "ab" for kind, more in (
                ("order.paid", {}), ("refund.made", {}),
                ("order.paid", {"deliver_at": in_hours(1)}))]
        assert poll(lambda: not sql(
            db, "select from postrider.delivery where state = 'queued'"))
        held = api.call("GET", "/v1/deliveries?state=held")["data"]
        api.call("POST", f"/v1/deliveries/{held[0]['id']}/cancel")
        assert poll(lambda: api.call(
            "GET", "/v1/deliveries?state=cancelled")["data"])
    sql(db, "select postrider.publish('b', 'order.paid', '{}'::text)")
    return endpoints["a", "/rejects"], events[0]


def queries(endpoint, event):
    """Each filter value alone and with every other one, and larger samples."""
    values = {
        "tenant": ["a", "nobody"], "endpoint": [endpoint], "event": [event],
        "type": ["order.*"], "code": [400], "code_class": ["5xx"],
        "error": ["http_4xx"], "reason": ["rejected"], "since": [in_hours(-1)],
        "until": [in_hours(1)], "state": STATES, "attempt_gte": [1],
        "outcome": ["succeeded", "failed"], "include": ["event,attempts"]}
    dice = random.Random(1)
    for name, filters in LISTS.items():
        sets = [one for size in range(3)
                for one in itertools.combinations(filters, size)]
        sets += [dice.sample(filters, dice.choice((3, 4))) for _ in filters]
        for chosen in sets:
            for taken in itertools.product(*(values[one] for one in chosen)):
                yield f"/v1/{name}?" + "".join(
                    f"{key}={value}&" for key, value in zip(chosen, taken))


def results(api, path, limit=10):
    """The rows of all pages, or the status of a refusal."""
    rows, cursor = [], ""
    while cursor is not None:
        response = api.request(
            "GET", f"{path}limit={limit}{cursor and '&cursor='}{cursor}")
        if response.status != 200:
            return response.status
        rows += response.json()["data"]
        cursor = response.json()["next_cursor"]
    return rows


class Lists(unittest.TestCase):
    maxDiff = None

    def test_filters_in_combination(self):
        db = self.enterContext(CitusCluster(2, "fsync=off")).coordinator.url
        postrider("migrate", "up", db=db)
        paths = list(queries(*fill(db)))
        with node(db, "node.role=api") as (api, _):
            expected = {path: results(api, path) for path in paths}
        self.assertEqual({row["state"] for row in expected["/v1/deliveries?"]},
                         set(STATES))
        postrider("migrate", "distribute", "--shards", "4", db=db)
        with node(db, "node.role=api") as (api, _):
            for path in paths:
                with self.subTest(path):
                    self.assertEqual(results(api, path), expected[path])

    def test_lists_and_replays_skip_no_member_of_a_large_pack(self):
        db = self.enterContext(CitusCluster(2, "fsync=off")).coordinator.url
        postrider("migrate", "up", db=db)
        sql(db, LARGE_PACKS)
        paths = ["/v1/attempts?", "/v1/deliveries?", "/v1/deliveries?tenant=a&"]
        with node(db, "node.role=api") as (api, _):
            expected = {path: results(api, path, 250) for path in paths}
        postrider("migrate", "distribute", "--shards", "4", db=db)
        with node(db) as (api, _):
            for path in paths:
                with self.subTest(path):
                    found = results(api, path, 250)
                    self.assertEqual(len(found), 4200)
                    self.assertTrue(found == expected[path])
            for endpoint in results(api, "/v1/endpoints?"):
                api.call("POST", f"/v1/endpoints/{endpoint['id']}/pause", {})
            replay = api.call("POST", "/v1/replays", {
                "filter": {"status": "succeeded", "tenant": "a"},
                "rate_per_second": 10000})
            self.assertTrue(poll(lambda: api.call(
                "GET", f"/v1/operations/{replay['id']}")["state"] == "done"))
        self.assertEqual(sql(db, "select count(*) from postrider.replayed"),
                         [(4200,)])


if __name__ == "__main__":
    unittest.main()
