"""Batches on Citus, on the cluster of tests/run --citus."""
import random
import time
import unittest
from collections import deque
from concurrent.futures import ThreadPoolExecutor

import psycopg2

from harness import migrated_database, node, poll, receiver, servers_of, sql

TENANTS = [f"t{number}" for number in range(40)]
PUBLISH = """select event::text from postrider.publish_many(
               %s::text[], %s::text[], %s::text[], keys => %s::text[])
             order by ordinal"""
INGEST = "select deliveries from postrider.ingest_events(%s, %s, null, %s, %s)"


def publish(cursor, keyed):
    """Returns the event of each pair of tenant and key."""
    tenants, keys = map(list, zip(*keyed))
    cursor.execute(PUBLISH,
                   [tenants, ["a"] * len(keys), ["{}"] * len(keys), keys])
    return [event for event, in cursor]


class Batches(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(migrated_database())
        self.worker = servers_of(self.db)[1]
        sql(self.db, "insert into postrider.tenant select unnest(%s)", TENANTS)

    def cursor(self, url=""):
        connection = psycopg2.connect(url or self.db)
        self.addCleanup(connection.close)
        connection.autocommit = True
        return connection.cursor()

    def test_each_batch_has_rising_ids_on_one_shard_and_all_are_used(self):
        cursor, used = self.cursor(), set()
        for _ in range(70):
            events = publish(cursor, [("t0", None)] * 10)
            self.assertEqual(events, sorted(set(events)))
            cursor.execute("""
                select distinct get_shard_id_for_distribution_column(
                  'postrider.event', unnest(%s::uuid[]))""", [events])
            self.assertEqual(cursor.rowcount, 1)
            used.update(cursor)
        self.assertEqual(len(used), 4)

    def test_keys_take_one_connection_to_each_worker(self):
        cursor = self.cursor()
        cursor.execute("begin")
        publish(cursor, [(tenant, "k") for tenant in TENANTS])
        cursor.execute("select citus_backend_gpid()")
        self.assertEqual(sql(self.db, """
            select result from run_command_on_workers(format(
              'select count(*) from pg_stat_activity
               where application_name = ''citus_internal gpid=%%s''', %s))""",
                             *cursor.fetchone()), [("1",)] * 2)

    def test_concurrent_batches_with_the_same_awkward_keys_agree(self):
        def produce(seed):
            cursor, events = self.cursor(), {}
            for key in "it's", "a\\", "%s%L", "');--", "/*plain*/", "NULL":
                keyed = [(tenant, key) for tenant in TENANTS]
                random.Random(seed).shuffle(keyed)
                events.update(zip(keyed, publish(cursor, keyed)))
            return events

        with ThreadPoolExecutor(3) as threads:
            results = list(threads.map(produce, range(3)))
        stored = {(tenant, key): event for tenant, key, event in sql(
            self.db, "select tenant, key, event from postrider.event_key")}
        self.assertEqual(results, [stored] * 3)

    def test_parsing_payloads_takes_no_round_trips(self):
        api, _ = self.enterContext(node(self.db, "node.role=api"))
        api.call("POST", "/v1/endpoints", {
            "tenant": "t0", "types": ["a"], "url": "http://127.0.0.1:8009/",
            "ordering_key": "json:/k", "filter": {"payload": {"k": [1]}}})
        cursor = self.cursor(self.worker)
        commands = cursor.connection.notices = deque()
        cursor.execute("begin; set citus.log_remote_commands = on")
        cursor.execute(
            INGEST, [["t0"] * 3, ["a"] * 3, [b'{"k":1}'] * 3, list("xyz")])
        self.assertEqual(cursor.fetchall(), [(1,)] * 3)
        self.assertIn("find_routes", "".join(commands))
        self.assertEqual([one for one in commands if "SAVEPOINT" in one], [])

    def test_deletion_once_drained_waits_for_a_batch_on_a_worker(self):
        origin, requests = self.enterContext(receiver({}))
        api, _ = self.enterContext(node(self.db))
        path = "/v1/endpoints/" + api.call("POST", "/v1/endpoints", {
            "tenant": "t0", "types": ["a"], "url": origin + "/"})["id"]
        # Stops the batch after it has chosen its endpoints.
        blocker = self.cursor()
        blocker.execute("begin; lock postrider.event_key in share mode")
        with ThreadPoolExecutor() as threads:
            batch = threads.submit(sql, self.worker, INGEST,
                                   ["t0"], ["a"], [b"1"], ["k"])
            try:
                self.assertTrue(poll(lambda: sql(self.worker, """
                    select from pg_stat_activity where wait_event = 'relation'
                      and datname = current_database()""")))
                api.call("POST", path + "/delete-when-drained")
                time.sleep(4)  # a node finds the endpoint without deliveries
            finally:
                blocker.execute("rollback")
        self.assertEqual(batch.result(), [(1,)])
        self.assertTrue(poll(lambda: api.request("GET", path).status == 404))
        self.assertEqual([one.body for one in requests], [b"1"])

    def test_an_ordinary_failure_is_recorded_by_a_worker(self):
        # The coordinator's statement cannot run without it.
        sql(self.db, "drop function postrider.block_held")
        origin, _ = self.enterContext(receiver({"/": 503}))
        api, _ = self.enterContext(node(self.db))
        api.call("POST", "/v1/endpoints", {
            "tenant": "t0", "types": ["a"], "url": origin + "/", "retry": "1h"})
        publish(self.cursor(), [("t0", None)])
        recorded = "select outcome, status, final from postrider.attempt"
        self.assertEqual(poll(lambda: sql(self.db, recorded)),
                         [("failed", 503, False)])


if __name__ == "__main__":
    unittest.main()
