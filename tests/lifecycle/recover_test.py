"""Counting and sending what an endpoint missed, checked at the receiver."""
import json
import os
import random
import subprocess
import threading
import unittest
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
from empty_queue_case import own_database
from harness import CITUS_WORKERS, API_KEY, BINARY, environment, node, sql
from lifecycle_case import LifecycleCase, in_seconds

STRICT = {"ordering": "strict", "gap_timeout_seconds": 0}
NOTHING = dict.fromkeys(
    ("dead_letters", "endpoint_disabled", "shed", "evicted", "backoff"), 0)


class RecoverCase(LifecycleCase):
    def setUp(self):
        self.status = 204
        self.accepted = []
        super().setUp()

    def respond(self, request):
        status = self.status
        if status == 204:
            self.accepted.append(request.number)
        return status

    def idle(self):
        """Waits until no delivery is due and no operation is running."""
        self.wait(lambda: not any(sql(self.db, query) for query in (
            "select 1 from postrider.operation where state = 'running'",
            "select 1 from postrider.delivery "
            "where (due_at > now()) is not true limit 1")))

    def send(self, status, numbers, **fields):
        self.status = status
        events = self.publish(numbers, **fields)
        self.idle()
        self.status = 204
        return events

    def replay(self, status, event):
        self.status = status
        self.api.call("POST", f"/v1/events/{event}/replay", {})
        self.idle()
        self.status = 204

    def expect_missed(self, endpoint, query="", **kinds):
        self.assertEqual(self.get(f"{endpoint}/missed{query}"), {
            "count": sum(kinds.values()), "more": False,
            "by_kind": NOTHING | kinds})

    def recover(self, endpoint, **body):
        """Returns the finished operation's total, done and skipped."""
        started = self.api.call("POST", endpoint + "/recover", body)
        self.idle()
        ended = self.get(f"/v1/operations/{started['id']}")
        self.assertEqual((ended["kind"], ended["state"]), ("recover", "done"))
        return ended["total"], ended["done"], ended["skipped"]

    def cli(self, *arguments):
        return subprocess.run(
            [BINARY, *arguments, "--token-file", API_KEY,
             "--url", f"http://127.0.0.1:{self.api.port}"],
            env=environment(), stdin=subprocess.DEVNULL, capture_output=True,
            text=True, timeout=60)


class Recover(RecoverCase):
    settings = ("health.degraded_after=1000",)

    def test_every_kind_is_sent_once_and_the_rest_is_skipped(self):
        endpoint = self.endpoint(retry="2h")
        self.send(204, [0])
        self.send(400, [1, 2])
        self.post(endpoint + "/disable")
        self.publish([3])
        self.publish([4], expires_at=in_seconds(3600))
        self.publish([5], deliver_at=in_seconds(3600))
        _, erased, _ = self.publish([6, 7, 8])
        refused = self.api.request("POST", endpoint + "/recover")
        self.assertEqual((refused.status, refused.json()["code"]),
                         (409, "endpoint_disabled"))
        self.post(endpoint + "/enable")
        self.api.call("DELETE", f"/v1/events/{erased}/payload")
        sql(self.db, """
            update postrider.event set expires_at = now()
            where tenant = %s and payload like '%%: 6}';
            delete from postrider.event
            where tenant = %s and payload like '%%: 8}'""", *[self.tenant] * 2)
        withdrawn, _, _ = self.send(503, [9, 10, 11])
        self.post(self.api.only_delivery(withdrawn) + "/cancel")
        mended, twice = self.send(400, [12, 13])
        self.replay(204, mended)
        self.replay(400, twice)
        self.replay(400, *self.send(204, [14]))
        self.replay(204, *self.send(503, [15]))
        self.replay(503, *self.send(400, [16]))
        self.expect_missed(endpoint, dead_letters=3, endpoint_disabled=2,
                           backoff=3)

        first = {one.number: one.headers["webhook-id"] for one in self.requests}
        self.requests.clear()
        self.assertEqual(self.recover(endpoint), (8, 8, 0))
        self.assertEqual(self.numbers(), [1, 2, 3, 4, 10, 11, 13, 16])
        for one in self.requests:
            self.assertEqual(one.headers["webhook-id"],
                             first.get(one.number, one.headers["webhook-id"]))
        self.expect_missed(endpoint)
        self.assertEqual(self.recover(endpoint), (0, 0, 0))
        self.assertEqual(len(self.requests), 8)

    def test_random_histories_end_with_each_event_delivered(self):
        seed = int(os.environ.get("POSTRIDER_SEED", random.randrange(10**6)))
        print(f"POSTRIDER_SEED={seed}")
        rng = random.Random(seed)
        endpoint = self.endpoint(retry="2h", ordering="none")
        statuses = {}
        self.respond = lambda request: statuses.get(request.number, 204)
        events, received = [], set()
        for _ in range(3):
            chosen = rng.sample(range(30), 15) if events else range(30)
            statuses.update({n: rng.choice([204, 400, 400, 503, 503])
                             for n in chosen})
            received |= {n for n in chosen if statuses[n] == 204}
            for n in chosen if events else ():
                self.wait(lambda: self.post(f"/v1/events/{events[n]}/replay")
                          == 202)
            events = events or self.publish(chosen)
            self.idle()
        statuses.clear()
        self.requests.clear()
        missed = sorted(set(range(30)) - received)
        self.assertEqual(self.get(endpoint + "/missed")["count"], len(missed))
        self.recover(endpoint)
        self.assertEqual(sorted(self.numbers()), missed)

    def test_a_strict_stream_keeps_its_order_and_numbers(self):
        endpoint = self.endpoint(retry="2h", stream_sequence=True, **STRICT)
        self.send(400, range(40))
        blocker, = self.send(503, [40])
        self.replay(204, blocker)  # waits behind it
        self.publish([41])
        self.idle()
        self.expect_missed(endpoint, dead_letters=40, backoff=1)
        self.requests.clear()
        self.recover(endpoint)
        self.wait(lambda: len(self.requests) == 43)
        self.assertEqual(self.numbers(), [*range(41), 40, 41])
        self.assertEqual([int(one.headers["X-Postrider-Stream-Sequence"])
                          for one in self.requests], list(range(1, 44)))

    def test_a_paused_group_gets_old_and_new_events_in_order(self):
        members = [self.endpoint(name, order_group="g", **STRICT)
                   for name in "ab"]
        for n in range(6):
            self.send(400, [n], name="ab"[n % 2])
        for member in members:
            self.post(member + "/pause")
        self.publish([6])
        for member in reversed(members):
            self.assertEqual(self.recover(member), (3, 3, 0))
        for member in members:
            self.post(member + "/resume")
        self.wait(lambda: len(self.accepted) == 7)
        self.assertEqual(self.accepted, list(range(7)))

    @own_database
    def test_due_times_follow_ids_across_former_partitions(self):
        endpoint = self.endpoint()
        self.send(400, range(12))
        rows = sql(self.db, "select to_jsonb(a) from postrider.attempt a")
        sql(self.db, "delete from postrider.attempt")
        sql(self.db, "insert into postrider.attempt select * from "
            "jsonb_populate_recordset(null::postrider.attempt, %s)",
            json.dumps([row | {"partition": row["delivery"] % 4}
                        for row, in rows]))
        # Beside an older node nothing is paced, so one step requeues them all.
        sql(self.db, """
            insert into postrider.node (id, name, migrations, role, lease_ms)
            values (gen_random_uuid(), 'old', 160, 'api', 3600000)""")
        checked = threading.Event()
        self.addCleanup(checked.set)
        self.respond = lambda _: checked.wait() and 204
        self.api.call("POST", endpoint + "/recover", {})
        query = "select id from postrider.delivery order by due_at"
        self.wait(lambda: len(sql(self.db, query)) == 12)
        ids = sql(self.db, query)
        self.assertEqual(ids, sorted(ids))

    def test_disabling_leaves_the_rest_missed(self):
        endpoint = self.endpoint()
        self.send(400, range(4))
        self.api.call("POST", endpoint + "/recover", {"rate_per_second": 0.1})
        self.wait(lambda: self.accepted)
        self.post(endpoint + "/disable")
        sql(self.db, "update postrider.operation "
                     "set rate = 500, due_at = now() where state = 'running'")
        self.idle()
        self.assertEqual(self.get("/v1/operations")["data"][0]["skipped"], 3)
        self.expect_missed(endpoint, dead_letters=3)

    @own_database
    def test_two_nodes_and_a_crash_duplicate_nothing(self):
        endpoint = self.endpoint()
        self.post(endpoint + "/disable")
        for first in range(0, 1200, 400):
            self.publish(range(first, first + 400))
        self.post(endpoint + "/enable")

        def start(api, body):
            return api.call("POST", endpoint + "/recover",
                            body | {"rate_per_second": 200})["id"]

        # Overlapping periods make separate operations.
        bodies = [{}, {}, {"since": in_seconds(-3600)}]
        with node(self.db, "node.role=api", "node.name=other") as (other, _), \
                ThreadPoolExecutor() as pool:
            ids = list(pool.map(start, [self.api, other, other], bodies))
            self.assertEqual(ids[0], ids[1])
            self.assertIn(self.get(endpoint + "/missed")["operation"], ids)
            self.wait(lambda: self.requests)
            other.kill()
        self.idle()
        self.assertEqual(self.numbers(), list(range(1200)))
        self.assertEqual(sum(self.get(f"/v1/operations/{one}")["done"]
                             for one in set(ids)), 1200)

    @own_database
    def test_a_period_and_the_command(self):
        endpoint = self.endpoint(retry="2h")
        times = [self.get(f"/v1/events/{self.send(status, [n])[0]}")
                 ["accepted_at"]
                 for n, status in enumerate([400, 400, 503, 503])]
        self.expect_missed(endpoint, f"?since={times[1]}&until={times[3]}",
                           dead_letters=1, backoff=1)
        command = ("endpoints", "recover", endpoint.split("/")[-1])
        self.assertEqual(self.cli(*command, "--dry-run").stdout,
                         "4 missed events (2 dead-lettered, 2 in backoff)\n")
        self.assertEqual(
            self.cli("endpoints", "enable", command[-1]).stderr.split("\n")[-2],
            f"try: postrider endpoints recover {command[-1]}")
        self.assertEqual(self.cli(*command, "--yes").returncode, 6)
        self.assertEqual(
            self.cli(*command, "--yes", "--expect", "3").returncode, 6)
        self.assertEqual(
            self.cli(*command, "--since", times[1], "--until", times[3],
                     "--yes", "--expect", "2").stdout, "done: 2 queued\n")
        self.idle()
        self.assertEqual(self.accepted, [1, 2])
        self.assertEqual(
            json.loads(self.cli(*command, "--dry-run", "--json").stdout)
            ["count"], 2)

        for body in ({"since": "soon"}, {"kind": "shed"},
                     {"since": times[1], "until": times[0]}):
            self.assertEqual(
                self.api.request("POST", endpoint + "/recover", body).status,
                422, body)
        unreadable = self.api.request("GET", endpoint + "/missed?since=soon")
        self.assertEqual(unreadable.status, 400)
        sql(self.db, """
            insert into postrider.node (id, name, migrations, role, lease_ms)
            values (gen_random_uuid(), 'old', 115, 'api', 3600000)""")
        self.assertEqual(
            self.api.request("POST", endpoint + "/recover").json()["code"],
            "upgrade_in_progress")

    def test_more_than_can_be_counted_waits_at_a_paused_endpoint(self):
        endpoint = self.endpoint()
        self.post(endpoint + "/disable")
        count = 600 if CITUS_WORKERS else 10500
        sql(self.db, """
            select count(*) from postrider.publish_many(
              array_fill(%s::text, %s), array_fill('a'::text, %s),
              array_fill('{}'::text, %s))""", self.tenant, *[[count]] * 3)
        self.post(endpoint + "/enable")
        self.post(endpoint + "/pause")
        missed = self.get(endpoint + "/missed")
        self.assertTrue(missed["more"] and 0 < missed["count"] < count, missed)
        started = self.api.call("POST", endpoint + "/recover",
                                {"rate_per_second": 10000})
        self.wait_state(f"/v1/operations/{started['id']}", "done")
        ended = self.get(f"/v1/operations/{started['id']}")
        self.assertEqual((ended["total"], ended["done"]), (None, count))
        self.expect_missed(endpoint)
        self.assertEqual(self.requests, [])

    @own_database
    def test_a_replayed_failure_says_so_and_is_not_retried_in_bulk(self):
        endpoint = self.endpoint()
        event, = self.send(400, [0])
        failure = self.api.only_delivery(event)
        self.replay(400, event)
        self.assertEqual(self.get(failure)["replay"]["state"], "failed")
        self.replay(204, event)
        replay = {"id": self.requests[-1].headers["webhook-id"],
                  "state": "succeeded"}
        self.assertEqual(self.get(failure)["replay"], replay)
        self.assertEqual(
            [row.get("replay")
             for row in self.get(f"/v1/deliveries?event={event}")["data"]],
            [None, replay, replay])
        self.assertEqual(self.api.call("POST", "/v1/dead-letters/retry", {
            "expect_count": 0, "reset": True})["retried"], 0)
        self.expect_missed(endpoint)
        self.assertEqual(self.accepted, [0])
        # Whoever names the delivery still gets what earlier releases did.
        self.api.call("POST", failure + "/retry")
        self.wait_state(failure, "succeeded")


class SlowTransaction(RecoverCase):
    """Readers do not look far back, so a wait must not age the due time."""
    settings = ("health.degraded_after=1000",)

    def wait_until_blocked_by(self, connection):
        self.wait(lambda: sql(self.db, "select from pg_stat_activity "
                              "where %s = any(pg_blocking_pids(pid))",
                              connection.info.backend_pid))

    def due_after_waiting(self, path, body):
        """Makes the request wait for a lock. Returns, for each open delivery,
        whether it fell due after that."""
        (last,), = sql(self.db, "select max(delivery) from postrider.attempt")
        with ThreadPoolExecutor() as pool:
            with closing(psycopg2.connect(self.db)) as other:
                other.cursor().execute(
                    "select pg_advisory_lock(7305452, %s)", [last])
                called = pool.submit(self.api.call, "POST", path, body)
                self.wait_until_blocked_by(other)
                (released,), = sql(self.db, "select now()")
            called.result()
        self.wait(lambda: self.requests)
        return sql(self.db, "select due_at > %s from postrider.delivery",
                   released)

    def test_a_retry_falls_due_when_it_is_written(self):
        endpoint = self.endpoint(retry="2h")
        for status, path, body in (
                (400, endpoint + "/recover", {}),
                (503, endpoint + "/recover", {}),
                (400, "/v1/dead-letters/retry",
                 {"tenant": self.tenant, "expect_count": 1}),
                (400, "{}/retry", {}), (503, "{}/retry", {})):
            delivery = self.api.only_delivery(*self.send(status, [0]))
            self.requests.clear()
            checked = threading.Event()
            self.addCleanup(checked.set)
            self.respond = lambda _, checked=checked: checked.wait() and 204
            with self.subTest(status=status, path=path):
                self.assertEqual(
                    self.due_after_waiting(path.format(delivery), body),
                    [(True,)])
            checked.set()
            del self.respond
            self.idle()

    def test_a_step_leaves_what_fell_due_while_it_waited(self):
        endpoint = self.endpoint(retry="2h")
        delivery = self.api.only_delivery(*self.send(503, [0]))
        checked = threading.Event()
        self.addCleanup(checked.set)
        self.respond = lambda _: checked.wait() and 204
        with closing(psycopg2.connect(self.db)) as other:
            other.cursor().execute("select pg_advisory_lock(7305452070)")
            started = self.api.call("POST", endpoint + "/recover", {})
            self.wait_until_blocked_by(other)
            self.api.call("POST", delivery + "/retry")
        operation = f"/v1/operations/{started['id']}"
        self.wait_state(operation, "done")
        ended = self.get(operation)
        self.assertEqual((ended["done"], ended["skipped"]), (0, 0))


class OpenCircuit(RecoverCase):
    settings = ("health.degraded_after=1", "health.cooldowns=1h")

    def test_a_recovery_waits_until_the_circuit_is_closed(self):
        endpoint = self.endpoint(retry="2h")
        self.send(400, range(3))
        self.send(503, [3])
        self.wait(lambda: self.get(endpoint + "/health")["state"] == "degraded")
        started = self.api.call("POST", endpoint + "/recover")
        self.wait_state(f"/v1/operations/{started['id']}", "done")
        self.wait(lambda: self.get(endpoint + "/health")["held"] == 4)
        self.expect_missed(endpoint)
        self.assertEqual(self.accepted, [])
        self.post(endpoint + "/enable")
        self.wait(lambda: len(self.accepted) == 4)
        self.idle()
        self.assertEqual(sorted(self.accepted), [0, 1, 2, 3])


class Dropped(RecoverCase):
    settings = ("health.on_suspended=shed",)

    def reasons(self):
        return Counter(row.get("reason")
                       for row in self.get("/v1/deliveries")["data"])

    def test_expired_evicted_and_shed_events_are_sent(self):
        endpoint = self.endpoint(retry="1h max_age=2h")
        self.post(endpoint + "/pause")
        self.publish(range(5))
        sql(self.db, "update postrider.endpoint_health set held_max = 2")
        self.wait(lambda: self.reasons()["evicted"] == 3)
        sql(self.db, "update postrider.delivery set deadline = now()")
        self.wait(lambda: self.reasons()["expired"] == 2)
        self.post(endpoint + "/resume")
        self.status = 410
        self.publish([5])
        self.wait(lambda: self.get(endpoint + "/health")["state"]
                  == "suspended")
        self.publish([6, 7])
        self.wait(lambda: self.reasons()["shed"] == 2)
        self.expect_missed(endpoint, dead_letters=3, evicted=3, shed=2)
        self.status = 204
        self.post(endpoint + "/enable")
        self.assertEqual(self.recover(endpoint), (8, 8, 0))
        self.wait(lambda: len(self.accepted) == 8)
        self.assertEqual(self.accepted, list(range(8)))


if __name__ == "__main__":
    unittest.main()
