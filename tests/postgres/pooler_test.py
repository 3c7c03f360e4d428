"""Commands and producers behind PgBouncer."""
import tempfile
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import psycopg2

from fixtures import (EVENT, PUBLISH, endpoint, install, installed, pgbouncer,
                      run, transaction)
from harness import API_KEY, MASTER_KEY, database, node, poll, receiver, sql

REFUSAL = "pooler in transaction or statement mode"
SESSION_STATE = """
    select pg_backend_pid(),
           array(select name || '=' || setting from pg_settings
                 where name not like 'plpgsql.%'),
           array(select pg_listening_channels()),
           array(select name from pg_prepared_statements),
           array(select objid from pg_locks
                 where locktype = 'advisory' and pid = pg_backend_pid())"""


class Pooler(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db = cls.enterClassContext(installed())

    def assert_refused(self, url, *command):
        status, output = run(*command, db=url)
        self.assertIn(REFUSAL, " ".join(output.split()), command)
        self.assertNotEqual(status, 0, command)

    def test_commands_are_refused_and_leave_no_state(self):
        serve = ["serve", "--set=api.listen=127.0.0.1:0",
                 "--set=admin.listen=127.0.0.1:0",
                 f"--set=api.key_file={API_KEY}",
                 f"--set=storage.secret_key_file={MASTER_KEY}"]
        url_file = Path(self.enterContext(tempfile.NamedTemporaryFile()).name)
        bench = ["bench", "deliver", "--database-url-file", url_file]
        for mode in "transaction", "statement":
            with self.subTest(mode), pgbouncer(self.db, mode, 1) as url:
                url_file.write_text(url)
                before = sql(url, SESSION_STATE)
                for command in (["migrate", "up"], ["migrate", "status"],
                                ["doctor"], serve, [*serve, "--migrate"],
                                bench):
                    self.assert_refused(url, *command)
                    self.assertEqual(sql(url, SESSION_STATE), before, command)

    def test_idle_pools_are_recognized(self):
        for size, round_robin in (2, False), (2, True), (4, True):
            with self.subTest(size=size, round_robin=round_robin), pgbouncer(
                    self.db, "transaction", size, round_robin) as url:
                for one in [transaction(url, "select") for _ in range(size)]:
                    one.commit()
                    one.close()
                self.assert_refused(url, "migrate", "status")

    def test_a_saturated_pool_is_recognized(self):
        done = threading.Event()

        def occupy(url):
            with closing(psycopg2.connect(url)) as connection:
                while not done.is_set():
                    connection.cursor().execute("select pg_sleep(0.3)")
                    connection.commit()

        with pgbouncer(self.db, "transaction", 1) as url, \
                ThreadPoolExecutor() as threads:
            load = threads.submit(occupy, url)
            try:
                self.assert_refused(url, "migrate", "status")
            finally:
                done.set()
            load.result()

    def test_a_full_session_pool_is_accepted(self):
        with pgbouncer(self.db, "session", 1) as url:
            status, output = run("migrate", "up", db=url)
            self.assertEqual(status, 0, output)

    def test_a_refused_second_client_is_no_failure(self):
        with pgbouncer(self.db, "session", 1, clients=1) as url:
            poll(lambda: run("migrate", "status", db=url)[0] == 0)

    def test_node_in_session_mode_and_producer_in_transaction_mode(self):
        db = self.enterContext(database())
        sessions = install(self.enterContext(pgbouncer(db, "session", 20)))
        shared = self.enterContext(pgbouncer(db, "transaction", 1))
        origin, received = self.enterContext(receiver({}))
        api, _ = self.enterContext(node(sessions))
        api.call("POST", "/v1/endpoints", endpoint(origin))
        before = sql(shared, SESSION_STATE)
        producer = "set local role postrider_producer; "
        sql(shared, producer + PUBLISH)
        sql(shared, producer + "select postrider.publish_batch(%s, %s, %s)",
            ["acme"] * 2, ["a.b"] * 2, [b"1", b"2"])
        api.call("POST", "/v1/events", EVENT | {"payload": 3})
        self.assertTrue(poll(lambda: len(received) >= 4))
        self.assertCountEqual([one.body for one in received],
                              [b"{}", b"1", b"2", b"3"])
        self.assertEqual(sql(shared, SESSION_STATE), before)


if __name__ == "__main__":
    unittest.main()
