"""The round trips of background operations, on the shared Citus cluster."""
import unittest
from contextlib import closing

import psycopg2

from harness import migrated_database, node, poll, sql

EVENTS = 200


class Operations(unittest.TestCase):
    def check_lookups(self, path, body):
        db = self.enterContext(migrated_database())
        (name,), = sql(db, "select current_database()")
        sql(db, f"alter database {name} set track_functions = pl")
        # Stops the counting of missed events, which looks deliveries up too.
        counter = self.enterContext(closing(psycopg2.connect(db)))
        counter.autocommit = True
        counter.cursor().execute("select pg_advisory_lock(7305452118)")
        with node(db) as (api, _):
            api.call("PUT", "/v1/tenants/t", {})
            endpoint = "/v1/endpoints/" + api.call("POST", "/v1/endpoints", {
                "tenant": "t", "types": ["a"],
                "url": "http://127.0.0.1:8009/"})["id"]
            api.call("POST", endpoint + "/disable")
            api.call("POST", "/v1/events/batch",
                     [{"tenant": "t", "type": "a", "payload": 1}] * EVENTS)
            api.call("POST", endpoint + "/enable")
            api.call("POST", endpoint + "/pause")
            api.call("POST", path.format(endpoint=endpoint),
                     body | {"rate_per_second": 40})
            self.assertEqual(poll(lambda: sql(
                db, "select done from postrider.operation where state = 'done'"
            )), [(EVENTS,)])
        # A backend reports its last calls when it exits.
        self.assertTrue(poll(lambda: not sql(db, """
            select from pg_stat_activity
            where datname = %s and application_name ~ '^postrider'""", name)))
        (calls,), = sql(db, "select calls from pg_stat_user_functions "
                            "where funcname = 'delivery_by_id'")
        # Once for the count, and once in a step.
        self.assertIn(calls, range(2 * EVENTS, 3 * EVENTS))

    def test_the_steps_of_a_recovery_examine_each_delivery_once(self):
        self.check_lookups("{endpoint}/recover", {})

    def test_the_steps_of_a_replay_examine_each_delivery_once(self):
        self.check_lookups("/v1/replays", {"filter": {"status": "cancelled"}})


if __name__ == "__main__":
    unittest.main()
