"""Synchronous standbys replace a worker and the coordinator under load."""
import json
import signal
import sys
import time
import unittest
from pathlib import Path

from citus_cluster import CitusCluster
from harness import poll, postrider
from postgres_server import PostgresServer

sys.path.append(str(Path(__file__).parents[1] / "failover"))
from tenant_traffic import Case, await_history, misbehave  # noqa: E402

TENANTS = [f"t{number}" for number in range(6)]


class Standby(PostgresServer):
    def __init__(self, primary):
        super().__init__(*primary.settings)
        self.primary = primary

    def install(self):
        self.run([str(self.programs / "pg_basebackup"), "--pgdata=data",
                  "--write-recovery-conf", "--checkpoint=fast", "--no-sync",
                  f"--dbname={self.primary.url}"])

    def take_over_address(self):
        self.sql("select pg_promote()")
        self.process.send_signal(signal.SIGINT)
        self.process.wait()
        self.port = self.primary.port
        self.start()


def warnings(admin):
    entries = [json.loads(line) for line in admin.log.read_text().splitlines()
               if line.startswith("{") and line.endswith("}")]
    return [one["msg"] for one in entries if one["level"] in ("warn", "error")]


class Failover(Case):
    def test_the_worker_is_named_and_the_standbys_lose_nothing(self):
        cluster = self.enterContext(CitusCluster(2))
        coordinator, worker = cluster.coordinator, cluster.workers[1]
        db = coordinator.url
        postrider("migrate", "distribute", "--shards", "4", db=db)
        standby = self.enterContext(Standby(worker))
        next_coordinator = self.enterContext(Standby(coordinator))
        for server in worker, coordinator:
            server.configure("synchronous_standby_names", "*")
        apis, admins = zip(*(self.enterContext(self.node(db, f"node.name={n}"))
                             for n in "ab"))
        self.receiver.respond = misbehave
        for number, tenant in enumerate(TENANTS):
            self.subscribe(apis[0], tenant,
                           ordering="strict" if number < 2 else "fifo")

        with self.load(1, apis, db, TENANTS):
            self.await_more(40)
            assert poll(lambda: worker.sql("select from pg_prepared_xacts"))
            worker.kill()
            self.check_named(admins, worker)
            standby.sql("select pg_promote()")
            coordinator.sql(
                "select citus_update_node(nodeid, nodename, %s, force => true) "
                "from pg_dist_node where nodeport = %s",
                standby.port, worker.port)
            self.await_more(40)

            assert poll(lambda: standby.sql("select from pg_prepared_xacts"))
            coordinator.kill()
            next_coordinator.take_over_address()
            self.assertEqual(await_history(db, "failover")["outcome"], "intact")
            self.await_more(40)

        self.await_drain(coordinator)
        received = {(one.tenant, one.payload["key"]) for one in self.requests
                    if one.status == 204}
        self.assertLessEqual(set(self.accepted), received)
        self.assertEqual(received, set(coordinator.sql(
            "select tenant, key from postrider.event where tenant = any(%s)",
            TENANTS)))
        self.check_order()
        self.check_no_duplicate_or_gap()
        for admin in admins:
            self.assertTrue(poll(
                lambda: admin.request("GET", "/readyz").status == 200))

    def check_named(self, admins, worker):
        cause = f"Citus worker 127.0.0.1:{worker.port} is unavailable"

        def is_named(admin):
            response = admin.request("GET", "/readyz")
            return (response.status == 503 and cause in response.body.decode()
                    and any(cause in line for line in warnings(admin)))

        self.assertTrue(poll(lambda: all(map(is_named, admins))))
        time.sleep(3)  # for the statements that the failure interrupted
        logged = list(map(warnings, admins))
        for _ in range(12):
            time.sleep(0.5)
            self.assertTrue(all(map(is_named, admins)))
        for admin, before in zip(admins, logged):
            self.assertEqual(warnings(admin)[len(before):], [])


if __name__ == "__main__":
    unittest.main()
