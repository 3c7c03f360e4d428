"""Deleting an endpoint after its last delivery."""
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from harness import poll, sql
from two_node_case import TwoNodeCase


class DeleteWhenDrained(TwoNodeCase):
    def drain(self, endpoint):
        self.cli("endpoints", "delete", endpoint, "--when-drained", "--yes")

    def is_gone(self, endpoint):
        return self.second.request(
            "GET", f"/v1/endpoints/{endpoint}").status == 404

    def test_waits_for_retrying_held_and_scheduled_deliveries(self):
        retrying, held, scheduled, idle = every = [
            self.endpoint(name) for name in "abcd"]
        self.respond(503)
        self.api.call("POST", f"/v1/endpoints/{held}/pause")
        self.publish(1, endpoint_ids=[retrying, held])
        self.cli("send", "a.b", "--tenant", self.tenant, "--deliver-at", "1h",
                 "--endpoint", scheduled)
        for endpoint in [retrying, *every]:
            self.drain(endpoint)
        shown = self.api.call("GET", f"/v1/endpoints/{held}")
        self.assertIn("draining_since", shown)
        self.api.call("PATCH", f"/v1/endpoints/{held}", shown)
        self.assertEqual(self.publish(2).json()["deliveries"], 0)
        self.assertEqual(self.publish(2, endpoint_ids=[held]).status, 422)
        self.assertTrue(poll(lambda: self.is_gone(idle)))
        self.assertEqual(list(filter(self.is_gone, every)), [idle])

        delivery = poll(lambda: self.deliveries("state=retrying"))[0]["id"]
        self.respond(204)
        self.api.call("POST", f"/v1/deliveries/{delivery}/retry")
        self.api.call("POST", f"/v1/endpoints/{held}/resume")
        sql(self.db, "update postrider.scheduled_delivery set due_at = now()")
        self.assertTrue(poll(lambda: all(map(self.is_gone, every))))
        self.assertEqual([one["state"] for one in self.deliveries()],
                         ["succeeded"] * 3)
        log = self.api.call("GET", f"/v1/audit-log?object={retrying}")["data"]
        self.assertEqual([one["action"] for one in log], [
            "endpoint.deleted", "endpoint.deletion_requested",
            "endpoint.created"])

    def test_waits_for_a_producer_that_has_not_committed(self):
        endpoint = self.endpoint()
        with self.producer() as cursor:
            cursor.execute("select postrider.publish(%s, 'app.deleted', '1')",
                           [self.tenant])
            self.drain(endpoint)
            sql(self.db, "update postrider.endpoint set draining_since = "
                         "draining_since - interval '1 min'")
            self.assertEqual(
                sql(self.db, "select postrider.drained_endpoints(9)"), [])
        self.assertTrue(poll(lambda: self.is_gone(endpoint)))
        self.assertEqual(self.payloads(1), [1])

    def test_waits_for_a_retry_that_has_not_committed(self):
        endpoint = self.endpoint()
        self.respond(400)
        self.publish(1)
        delivery = poll(lambda: self.deliveries("state=failed"))[0]["id"]
        self.respond(204)
        sql(self.db, """
            create function stall() returns trigger set lock_timeout = 0 as
              'begin perform pg_advisory_xact_lock(42); return new; end'
              language plpgsql;
            create trigger stall before insert on postrider.audit_log
              for each row when (new.action = 'delivery.retried')
              execute function stall()""")
        with ThreadPoolExecutor() as pool, self.producer() as blocker:
            # An older transaction delays the deletion until the retry is stuck.
            with self.producer() as older:
                older.execute("select pg_current_xact_id()")
                self.drain(endpoint)
                blocker.execute("select pg_advisory_xact_lock(42)")
                retry = pool.submit(self.api.call, "POST",
                                    f"/v1/deliveries/{delivery}/retry")
                self.assertTrue(poll(lambda: sql(self.db, """
                    select from pg_stat_activity where wait_event = 'advisory'
                      and datname = current_database()""")))
            time.sleep(3)  # a node finds the endpoint without deliveries
        retry.result()
        self.assertTrue(poll(lambda: self.is_gone(endpoint)))
        self.assertEqual([one["state"] for one in self.deliveries()],
                         ["succeeded"])


if __name__ == "__main__":
    unittest.main()
