"""`postrider migrate distribute`, and the cluster that it leaves."""
import re
import subprocess
import unittest
from contextlib import closing
from pathlib import Path

import psycopg2

from citus_cluster import CitusCluster
from harness import (BINARY, TIMEOUT, environment, node, poll, postrider,
                     receiver, sql)
from postgres_server import PROGRAMS

cluster = None


def setUpModule():
    global cluster
    cluster = unittest.enterModuleContext(CitusCluster(2, "fsync=off"))


class Distribute(unittest.TestCase):
    def setUp(self):
        self.name = cluster.new_database()
        cluster.add_citus(self.name)
        self.db = cluster.coordinator.url_of(self.name)

    def distribute(self, *options):
        return postrider("migrate", "distribute", "--shards", "4", *options,
                         db=self.db)

    def refusal(self, *arguments, db=""):
        result = subprocess.run(
            [BINARY, "migrate", *arguments], env=environment(db or self.db),
            capture_output=True, text=True, timeout=TIMEOUT)
        self.assertEqual(result.returncode, 6, result)
        return result.stderr

    def shards(self):
        return sql(self.db, "select count(*) from pg_dist_shard")[0][0]

    def add_endpoint(self, api, origin, **fields):
        api.call("PUT", "/v1/tenants/t", {})
        return api.call("POST", "/v1/endpoints",
                        {"tenant": "t", "url": origin, "types": ["*"],
                         **fields})

    def check_delivers(self):
        with receiver({}) as (origin, received), node(self.db) as (api, _):
            self.add_endpoint(api, origin)
            api.call("POST", "/v1/events/batch", [
                {"tenant": "t", "type": "a", "payload": n} for n in range(3)])
            sql(self.db, "select postrider.publish('t', 'a', '3'::text)")
            self.assertTrue(poll(lambda: len(received) >= 4))
            self.assertTrue(poll(lambda: not sql(
                self.db, "select id from postrider.delivery")))
        self.assertEqual([one.body for one in received],
                         [b"0", b"1", b"2", b"3"])

    def test_dry_run_then_run_then_repeat(self):
        plan = self.distribute("--dry-run")
        self.assertIn("would distribute delivery (0 bytes) by partition", plan)
        self.assertEqual(sql(self.db, "select to_regnamespace('postrider')"),
                         [(None,)])
        self.assertRegex(self.distribute(), r"(?s)\[1/11\] .*\[11/11\] ")
        self.assertIn("already distributed", self.distribute())
        self.check_delivers()

    def test_every_unmet_precondition_is_named(self):
        postrider("migrate", "up", db=self.db)
        sql(self.db, """create trigger mine before update on postrider.delivery
            for each row execute function
            suppress_redundant_updates_trigger()""")
        sql(self.db, "select citus_remove_node('127.0.0.1', %s)",
            cluster.coordinator.port)
        with node(self.db):
            for options in ([], ["--dry-run"]):
                said = self.refusal("distribute", *options)
                self.assertIn("drop mine on postrider.delivery", said)
                self.assertIn("citus_set_coordinator_host", said)
                self.assertEqual("node compatibility is running" in said,
                                 not options)
        self.assertEqual(self.shards(), 0)

    def test_a_cluster_needs_workers_that_run(self):
        cluster.workers[0].kill()
        try:
            self.assertIn(f"worker 127.0.0.1:{cluster.workers[0].port}",
                          self.refusal("distribute"))
        finally:
            cluster.workers[0].start()
        for worker in cluster.workers:
            sql(self.db, "select citus_remove_node('127.0.0.1', %s)",
                worker.port)
        self.assertIn("citus_add_node", self.refusal("distribute"))

    def test_a_worker_is_refused_as_storage_url(self):
        worker = cluster.workers[0].url_of(self.name)
        self.assertIn("name the coordinator",
                      self.refusal("distribute", db=worker))
        self.distribute()
        for verb in ("up", "distribute"):
            self.assertIn("name the coordinator", self.refusal(verb, db=worker))

    def test_an_interrupted_run_changes_nothing_and_can_be_repeated(self):
        postrider("migrate", "up", db=self.db)
        sql(self.db, "insert into postrider.tenant (id) values ('quiet')")
        sql(self.db, "select postrider.publish('quiet', 'a', '1'::text)")
        with closing(psycopg2.connect(self.db)) as blocker:
            # The run waits here after the large tables have been copied.
            blocker.cursor().execute("lock postrider.tenant_reuse")
            with subprocess.Popen(
                    [BINARY, "migrate", "distribute"], env=environment(self.db),
                    stdout=subprocess.PIPE, text=True) as run:
                self.assertTrue(
                    any("copy replayed" in line for line in run.stdout))
                run.kill()
        self.assertEqual(self.shards(), 0)
        self.distribute()
        self.assertEqual(sql(self.db, "select tenant from postrider.event"),
                         [("quiet",)])
        self.check_delivers()

    def test_a_dump_is_restored_and_distributed_again(self):
        self.distribute()
        self.check_delivers()
        dump = subprocess.check_output(
            [PROGRAMS / "pg_dump", "-Fc", "--schema=postrider", self.db])
        without_citus = cluster.coordinator.url_of(cluster.new_database())
        self.setUp()
        for db in (without_citus, self.db):
            subprocess.run(
                [PROGRAMS / "pg_restore", "--single-transaction", "-d", db],
                input=dump, check=True)
        self.assertIn("restore it on a coordinator",
                      self.refusal("up", db=without_citus))
        self.distribute()
        self.assertEqual(
            sql(self.db, "select state from postrider.delivery_status"),
            [("succeeded",)] * 4)
        sql(self.db, "delete from postrider.subscription")
        self.check_delivers()

    def test_the_documented_grants_let_a_role_read_delivery_status(self):
        postrider("migrate", "up", db=self.db)
        sql(self.db, f"""create role {self.name} login password 'SECRET';
            grant select on postrider.delivery_status to {self.name}""")
        self.assertIn(f"warning: {self.name} reads delivery_status",
                      self.distribute())
        self.check_delivers()
        manual = (Path(__file__).parents[2] / "docs/citus.md").read_text()
        grants, = re.findall(r"```sql\n(grant [^`]+)", manual)
        sql(self.db, grants.replace("reports", self.name))
        self.assertEqual(len(sql(
            self.db,
            f"set role {self.name}; table postrider.delivery_status")), 4)

    def test_doctor_checks_the_workers(self):
        def report():
            return subprocess.run([BINARY, "doctor"], env=environment(self.db),
                                  capture_output=True, text=True,
                                  timeout=TIMEOUT).stdout

        self.distribute()
        worker = cluster.workers[0]
        found = report()
        self.assertIn(f"fsync=off on worker 127.0.0.1:{worker.port}", found)
        self.assertRegex(found, r"ok +disk +[\d.]+ MiB: events ")
        worker.kill()
        self.addCleanup(worker.start)
        self.assertIn(f"cannot connect to worker 127.0.0.1:{worker.port}",
                      report())

    def test_batches_are_accepted_after_a_worker_has_restarted(self):
        self.distribute()
        batch = [{"tenant": "t", "type": "a", "payload": n} for n in range(20)]
        with receiver({}) as (origin, received), node(self.db) as (api, _):
            self.add_endpoint(api, origin)
            for _ in range(4):
                api.call("POST", "/v1/events/batch", batch)
            self.assertTrue(poll(lambda: len(received) == 80))
            cluster.workers[0].kill()
            self.assertTrue(poll(lambda: "Citus worker" in api.log.read_text()))
            cluster.workers[0].start()
            sql(self.db, "select postrider.publish('t', 'a', '0'::text)")
            self.assertTrue(poll(lambda: len(received) > 80))
            for _ in range(4):
                api.call("POST", "/v1/events/batch", batch)

    def check_documented_set_up(self, is_migrated):
        """On servers that have none of the roles yet."""
        own = self.enterContext(CitusCluster(2, "fsync=off"))
        manual = (Path(__file__).parents[2] / "docs/citus.md").read_text()
        each, register = re.findall("```sql(.*?)```", manual, re.S)[:2]
        owner, extension = each.split("\\connect app")
        register, grant = re.split("(?=grant )", register)
        for number, server in enumerate(own.servers):
            for statement in owner.strip().splitlines():
                server.sql(statement, database="template1")
            register = register.replace(f"'db{number}', 5432",
                                        f"'127.0.0.1', {server.port}")
        self.db = own.coordinator.url_of("app", "postrider:SECRET")
        if is_migrated:
            postrider("migrate", "up", db=self.db)
        for server in own.servers:
            server.sql(extension, database="app")
        for statement in register.strip().splitlines():
            own.coordinator.sql(statement, database="app")
        self.assertIn(grant.partition(";")[0],
                      self.refusal("distribute", "--dry-run"))
        own.coordinator.sql(grant, database="app")
        self.distribute()
        self.check_delivers()

    def test_the_documented_set_up_of_a_new_database(self):
        self.check_documented_set_up(is_migrated=False)

    def test_the_documented_set_up_of_an_existing_server(self):
        self.check_documented_set_up(is_migrated=True)

    def test_publish_is_part_of_the_producers_transaction(self):
        self.distribute()
        sql(self.db, "create table orders (id int)")
        with receiver({}) as (origin, received), node(self.db) as (api, _), \
                closing(psycopg2.connect(self.db)) as producer:
            self.add_endpoint(api, origin)
            for number, end in enumerate((producer.rollback, producer.commit)):
                producer.cursor().execute(
                    "insert into orders values (%s);"
                    "select postrider.publish('t', 'a', %s::text)",
                    (number, number))
                end()
            self.assertTrue(poll(lambda: received))
        self.assertEqual([one.body for one in received], [b"1"])
        self.assertEqual(sql(self.db, "select id from orders"), [(1,)])
        self.assertEqual(
            sql(self.db, "select count(*) from postrider.event"), [(1,)])


if __name__ == "__main__":
    unittest.main()
