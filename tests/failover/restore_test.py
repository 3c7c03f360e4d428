"""Restores under running nodes, other clusters and stale primaries."""
import json
import subprocess
import threading
import time
import unittest

from harness import BINARY, environment, poll, postrider
from postgres_server import PROGRAMS
from servers import Pair, Server, url
from tenant_traffic import Case, changes_seen, frozen, misbehave


class Restore(Case):
    def under_two_nodes(self, server, back_up, restore):
        db = url(server.folder)
        self.receiver.respond = misbehave
        with self.node(db) as (a, admin), self.node(db) as (b, _):
            tenants = ["ann", "bea"]
            for tenant in tenants:
                self.subscribe(a, tenant)
            with self.load(1, [a, b], db, tenants):
                self.await_more(10)
                survivors = self.accepted[:]
                back_up()
                self.subscribe(a, "lost")
                self.publish(a, "lost", "first")
                self.await_arrival("first")
                self.await_more(60)
                before = self.requests[:]
                restore()
                restored = time.monotonic()
                self.publish_in_sql(db, "ann", "early")
                self.subscribe(b, "new")
                self.publish(a, "new", "second")
                self.await_more(20)
            later = self.accepted_since(restored)
            self.check_record(server, survivors + later)
            self.check_numbers_rise(before, later)
            self.assertTrue(poll(lambda: changes_seen(admin)["lossy"]))

    def test_a_dump_replaces_the_schema_while_connections_stay_open(self):
        server = Server(self, reveals_cluster=True).start()
        # A session looks for a deadlock only once, so a producer that has
        # waited for over a second would block the restore for good.
        server.sql("alter role postrider set lock_timeout = '5s'")
        self.under_two_nodes(server, server.dump, server.restore)

    def test_a_dump_is_noticed_before_the_next_heartbeat(self):
        """Its endpoint has a cached id, and its delivery ids are no lower."""
        server, other = (Server(self, reveals_cluster=True).start()
                         for _ in range(2))
        with self.node(url(other.folder)) as (api, _):
            self.subscribe(api, "bea")
        for number in range(3):
            self.publish_in_sql(url(other.folder), "bea", f"restored-{number}")
        survivors = self.accepted[:]
        other.dump()
        with self.node(url(server.folder), "delivery.heartbeat=10s",
                       "delivery.lease=40s") as (api, _):
            cached = self.subscribe(api, "ann")["id"]
            self.publish(api, "ann", "first")
            self.await_drain(server)
            # So that the dump's endpoint does not have a later version.
            api.call("PATCH", f"/v1/endpoints/{cached}", {"max_in_flight": 3})
            self.assertTrue(poll(
                lambda: "endpoint updated" in api.log.read_text()))
            with frozen([api]):
                server.restore(other)
            self.check_record(server, survivors)

    def test_a_disk_snapshot_comes_back_on_the_same_timeline(self):
        server = Server(self).start()

        def restore():
            server.crash()
            server.run("rm", "-r", "data")
            server.run("mv", "copy", "data")
            server.start()

        self.under_two_nodes(server, lambda: server.run(
            PROGRAMS / "pg_basebackup", "-d", server.admin, "-D", "copy", "-N",
            "--checkpoint=fast"), restore)

    def assert_refuses(self, api, admin, server, cause):
        """Leaves an event in `server`, which the node must not send."""
        self.publish_in_sql(url(server.folder), "ann", "refused")

        def history_check():
            response = admin.request("GET", "/readyz")
            return response.status == 503 and cause in response.body.decode()

        self.assertTrue(poll(history_check))
        self.assertEqual(api.request("GET", "/v1/tenants").status, 503)
        time.sleep(2)
        self.assertEqual(self.arrivals("refused"), [])

    def test_another_cluster_is_refused_until_a_restore_is_declared(self):
        pair, other = Pair(self), Server(self, cluster="other").start()
        with self.node(url(other.folder)) as (api, _):
            self.subscribe(api, "ann")
        # So that this response can still be unrecorded when the node stops.
        crashed = threading.Event()
        self.receiver.respond = lambda _: crashed.wait(50) and 204
        with self.node(pair.address) as (api, admin):
            self.subscribe(api, "ann")
            self.publish(api, "ann", "old")
            self.await_arrival("old")
            pair.point_at(other)
            pair.primary.crash()
            crashed.set()
            self.assert_refuses(api, admin, other, "cluster changed")
            postrider("history", "declare-restore", db=pair.address)
            self.await_arrival("refused")
            self.check_numbers_rise(self.arrivals("old"), [("ann", "refused")])

    def test_the_old_primary_comes_back(self):
        pair = Pair(self)
        with self.node(pair.address) as (api, admin):
            self.subscribe(api, "ann")
            pair.cut()
            pair.fail_over()
            self.publish(api, "ann", "new")
            self.await_arrival("new")
            pair.point_at(pair.primary.start())
            pair.standby.stop()
            self.assert_refuses(api, admin, pair.primary, "stale primary")
            pair.point_at(pair.standby.start())
            self.publish(api, "ann", "back")
            self.await_arrival("back")
        # A node that starts knows nothing, and the old primary is listed first.
        with self.node(pair.host_list) as (api, _):
            self.publish(api, "ann", "restarted")
            self.check_record(pair.standby, [("ann", "restarted")])
        self.assertEqual(self.arrivals("refused"), [])

    def test_a_declaration_passes_the_numbers_of_an_earlier_restore(self):
        backup = Server(self).start()
        with self.node(url(backup.folder)) as (api, _):
            self.subscribe(api, "ann")
        backup_time = backup.value("select to_json(now())")
        backup.stop()
        for number in range(2):
            before = self.requests[:]
            db = url(Server(self, backup).start().folder)
            self.publish_in_sql(db, "ann", f"event-{number}")
            self.assertIn("may be missing", postrider(
                "history", "declare-restore", "--backup-time", backup_time,
                db=db))
            with self.node(db):
                self.await_arrival(f"event-{number}")
            self.check_numbers_rise(before, self.accepted[-1:])
        listed = json.loads(postrider("history", "list", "--json", db=db))
        self.assertEqual([(one["cause"], one["outcome"])
                          for one in listed["data"]],
                         [("install", "intact"), ("declared", "jumped")])
        for text, status, cause in (("2999-01-01T00:00Z", 1, "in the future"),
                                    ("yesterday", 2, "--backup-time")):
            result = subprocess.run(
                [BINARY, "history", "declare-restore", "--backup-time", text],
                env=environment(db), capture_output=True, text=True)
            self.assertEqual(result.returncode, status, result.stderr)
            self.assertIn(cause, result.stderr)


if __name__ == "__main__":
    unittest.main()
