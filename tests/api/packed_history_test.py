"""The API responds the same whether or not successes are packed."""
import json
import unittest
from datetime import UTC, datetime, timedelta
from functools import cached_property
from pathlib import Path

from harness import migrated_database, node, poll, sql
from procedures import commands, shell
from sampling import sampled

# Endpoints 1 to 1,000 belong to the large tenant. Each event has two
# deliveries, whose ids have gaps, so that the history spans many blocks.
HISTORY = """
select setseed(0.25);
select postrider.make_partitions(1);
insert into postrider.tenant (id) values ('large'), ('small');
insert into postrider.endpoint (public_id, tenant, partition, url)
select gen_random_uuid(), case when n <= 1000 then 'large' else 'small' end,
       n % 7, 'https://127.0.0.1:1/'
from generate_series(1, 1004) as n order by n;
insert into postrider.subscription (tenant, pattern, endpoint)
select tenant, '*', id from postrider.endpoint where id <= 4 or id > 1000;
insert into postrider.event (id, tenant, kind, type, content_type, payload,
                             deliveries, first_delivery, last_delivery)
select overlay(postrider.uuid_at(now() - (400 - n) * interval '30 s')::text
               placing left(md5(n::text), 12) from 25)::uuid,
       case when n < 300 and random() < 0.5 then 'large' else 'small' end,
       'event', case when random() < 0.2 then 'refund.made' else 'order.paid'
                end, 'application/json', '{}', 2, n * 128 - 1, n * 128
from generate_series(1, 400) as n;
create temporary table made as
select v.id as event, first_delivery + k as delivery, first_delivery / 128 as n,
       (first_delivery / 128 + k) % 4
         + case tenant when 'large' then 1 else 1001 end as endpoint
from postrider.event as v, generate_series(0, 1) as k;
insert into postrider.replayed (event, endpoint, delivery)
select event, endpoint, 60000 + n * 20 + delivery % 2 from made
where n % 10 = 3 and endpoint > 1000;
insert into made select event, delivery, 399, endpoint from postrider.replayed;
select setval('postrider.delivery_id', 100000);
insert into postrider.attempt (at, started_at, delivery, endpoint, event,
  partition, number, duration_ms, sent, final, outcome, status, reason, node,
  endpoint_version)
select at, at - (delivery % 900) * interval '1 ms', delivery, endpoint, event,
       endpoint % 7, number, delivery % 700, true, number = last,
       case when number = last and fate > 0.1 then 'succeeded'
            else 'failed' end,
       case when number < last then 503 when fate <= 0.1 then 400
            when fate < 0.3 then 200 else 204 end,
       case when number = last and fate <= 0.1 then 'rejected' end, 'first', 1
from (select *, random() as fate, (random() < 0.15)::int as last from made) m,
     generate_series(0, last) as number,
     lateral (select now() - (400 - n) / 50 * interval '25 min'
                     - (last - number) * interval '1 s' as at) as t"""

# Leaves some successes as rows, so that lists have to merge both forms.
PACK = """
with gone as (
  delete from postrider.attempt
  where number = 0 and outcome = 'succeeded' and delivery % 11 <> 0 returning *)
insert into postrider.success
select at, delivery >> 12, endpoint, endpoint_version, partition, status, node,
       array_agg(delivery), array_agg(event), array_agg(duration_ms),
       array_agg(extract(epoch from at - started_at) * 1000)
from gone group by 1, 2, 3, 4, 5, 6, 7;
analyze"""


def hours_ago(hours):
    return f"{datetime.now(UTC) - timedelta(hours=hours):%FT%TZ}"


class PackedHistory(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(migrated_database())
        sql(self.db, HISTORY)

    @cached_property
    def api(self):
        return self.enterContext(node(self.db, "node.role=api"))[0]

    def pack(self):
        sql(self.db, PACK)
        self.assertGreater(len(sql(
            self.db, "select from postrider.packed_attempt")), 500)

    def rows(self, path, limit=70):
        found, cursor = [], ""
        while cursor is not None:
            page = self.api.call("GET", f"{path}&limit={limit}"
                                 + (cursor and f"&cursor={cursor}"))
            found += page["data"]
            cursor = page["next_cursor"]
        return found

    def assert_unchanged_by_packing(self, ask, questions):
        """Returns the answers."""
        before = [ask(one) for one in questions]
        self.pack()
        for one, expected in zip(questions, before):
            with self.subTest(one):
                self.assertEqual(ask(one), expected)
        return before

    def test_lists(self):
        newest = self.rows("/v1/deliveries?tenant=small")
        endpoint = newest[0]["endpoint"]
        scopes = ["", "tenant=small", "tenant=large", f"endpoint={endpoint}",
                  *(f"event={row['event']}" for row in newest[:300:60])]
        shared = ["", "type=refund.*", "code=200", "code_class=2xx", "code=400",
                  f"since={hours_ago(2)}&until={hours_ago(1)}"]
        paths = [f"/v1/{kind}?{scope}&{more}" for scope in scopes
                 for kind, own in (
                     ("deliveries", ["state=succeeded", "attempt_gte=1",
                                     "attempt_gte=2", "include=attempts"]),
                     ("attempts", ["outcome=succeeded", "outcome=failed"]))
                 for more in shared + own]
        answers = self.assert_unchanged_by_packing(self.rows,
                                                   sampled(paths, 24))
        self.assertGreater(len(answers[0]), 800)
        self.assertEqual(self.rows("/v1/deliveries?tenant=small", 3), newest)

    def test_attempts_by_type_for_many_endpoints_without_statistics(self):
        [(expected,)] = sql(self.db, """
            select count(*) from postrider.attempt where event in (
              select id from postrider.event
              where tenant = 'large' and type = 'refund.made' offset 0)""")
        self.assertGreater(expected, 0)
        self.assertEqual(
            len(self.rows("/v1/attempts?tenant=large&type=refund.*")), expected)

    def test_single_deliveries_and_attempts(self):
        requests = []
        for row in sampled(self.rows("/v1/attempts?")[::23], 16):
            delivery = f"/v1/deliveries/{row['delivery']}"
            requests += [
                ("GET", delivery), ("GET", f"{delivery}/attempts"),
                ("GET", f"/v1/attempts/{row['id']}"),
                ("GET", f"/v1/attempts/{row['id']}/request"),
                ("GET", f"/v1/events/{row['event']}"),
                ("GET", f"/v1/search?q={row['id']}")]
            if row["outcome"] == "succeeded":
                requests += [("POST", f"{delivery}/retry"),
                             ("POST", f"{delivery}/cancel")]

        def ask(request):
            response = self.api.request(*request)
            body = response.json()
            body.pop("request_id", None)
            return response.status, json.dumps(body)

        answers = self.assert_unchanged_by_packing(ask, requests)
        self.assertEqual({status for status, _ in answers}, {200, 409})

    def test_replay_counts(self):
        endpoint = self.rows("/v1/deliveries?tenant=small")[0]["endpoint"]
        counts = self.assert_unchanged_by_packing(
            lambda which: self.api.call("POST", "/v1/replays", {
                "filter": which, "dry_run": True})["would_replay"],
            [{"status": status, **scope}
             for status in ("succeeded", "missing", "any", "failed")
             for scope in ({"tenant": "small"}, {"endpoint": endpoint},
                           {"tenant": "large", "since": hours_ago(2)})])
        self.assertNotIn(0, counts)

    def test_a_replay_takes_each_success_once_and_in_order(self):
        wanted = sql(self.db, """
            select event, endpoint from postrider.attempt
            where outcome = 'succeeded' and endpoint <= 1000
            order by endpoint, delivery""")
        self.pack()
        with node(self.db, "node.name=worker"):
            sql(self.db, "delete from postrider.replayed")
            started = self.api.call("POST", "/v1/replays", {
                "filter": {"status": "succeeded", "tenant": "large"},
                "rate_per_second": 200})
            poll(lambda: self.api.call(
                "GET", f"/v1/operations/{started['id']}")["state"] == "done")
        self.assertEqual(sql(self.db, """
            select event, endpoint from postrider.replayed
            order by endpoint, delivery"""), wanted)

    def test_the_status_view(self):
        self.assert_unchanged_by_packing(
            lambda query: sql(self.db, query),
            ["select * from postrider.delivery_status order by delivery"])

    def test_a_resend_continues_the_history_of_a_packed_delivery(self):
        self.pack()
        (name,), = sql(self.db, """
            select delivery_id from postrider.delivery_status
            where delivery = (select max(deliveries[2])
                              from postrider.success)""")
        row = self.api.call("GET", f"/v1/deliveries/{name}")
        history = "select * from postrider.any_attempt order by 2, 7"
        before = sql(self.db, history)
        self.api.call("POST", f"/api/v1/app/small/msg/{row['event']}"
                      f"/endpoint/{row['endpoint']}/resend")
        self.assertEqual(sql(self.db, history), before)
        self.assertEqual(
            [(one["state"], one["attempts"]) for one in self.rows(
                f"/v1/deliveries?event={row['event']}")
             if one["id"] == row["id"]], [("retrying", 1)])

    def test_the_documented_unpacking_restores_every_row(self):
        table = "select * from postrider.attempt order by delivery, number"
        before = sql(self.db, table)
        self.pack()
        unpack, = commands("upgrading.md", "Rolling back")
        shell(unpack, Path("/"), DATABASE_URL=self.db)
        self.assertEqual(sql(self.db, table), before)
        self.assertEqual(sql(self.db, "select from postrider.success"), [])


if __name__ == "__main__":
    unittest.main()
