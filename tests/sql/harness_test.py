"""The harness's `sql` acts like a new session, and its `poll` fails loudly."""
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from unittest import mock

import psycopg2
from psycopg2 import errors

from harness import CLUSTER, PollTimeout, database, poll, poll_equal, sql


class KeptConnection(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db = cls.enterClassContext(database())
        (cls.name,), = sql(cls.db, "select current_database()")

    def value(self, expression):
        return sql(self.db, f"select {expression}")[0][0]

    def test_session_state_ends_with_the_call(self):
        state = "current_user::text || current_setting('search_path')"
        backend, before = self.value("pg_backend_pid()"), self.value(state)
        sql(self.db, "create temp table t (); select pg_advisory_lock(7); "
                     "set search_path = ''; set role pg_monitor")
        with closing(psycopg2.connect(self.db)) as other:
            cursor = other.cursor()
            cursor.execute("select pg_try_advisory_lock(7)")
            self.assertEqual(cursor.fetchone(), (True,))
        self.assertEqual(self.value(state), before)
        self.assertIsNone(self.value("to_regclass('t')"))
        self.assertEqual(self.value("pg_backend_pid()"), backend)

    def test_an_open_or_failed_transaction_is_rolled_back(self):
        for ending in "", "select 1 / 0":
            with suppress(errors.DivisionByZero):
                sql(self.db, f"begin; create table unfinished (); {ending}")
            self.assertIsNone(self.value("to_regclass('unfinished')"))

    def test_a_terminated_connection_is_replaced_and_nothing_runs_twice(self):
        sql(self.db, "create sequence runs")
        sql(CLUSTER, "select pg_terminate_backend(%s)",
            self.value("pg_backend_pid()"))
        self.assertEqual(self.value("nextval('runs')"), 1)
        with self.assertRaises(psycopg2.OperationalError):
            self.value("setval('runs', nextval('runs')), "
                       "pg_terminate_backend(pg_backend_pid())")
        self.assertEqual(self.value("nextval('runs')"), 3)

    def test_database_settings_take_effect(self):
        setting = "current_setting('work_mem')"
        default = self.value(setting)
        sql(self.db, f"alter database {self.name} set work_mem = '77kB'")
        self.assertEqual(self.value(setting), "77kB")
        sql(CLUSTER, f"alter database {self.name} reset work_mem")
        self.assertEqual(self.value(setting), default)

    def test_statistics_are_flushed(self):
        sql(self.db, "create table counted as select 1")
        sql(self.db, "insert into counted values (2)")
        self.assertEqual(self.value("n_tup_ins from pg_stat_user_tables "
                                    "where relname = 'counted'"), 2)

    def test_threads_have_their_own_sessions_and_leave_one(self):
        with ThreadPoolExecutor(3) as pool:
            sleepers = pool.map(self.value, [f"{n}, pg_sleep(0.05)"
                                             for n in range(6)])
            self.assertEqual(list(sleepers), list(range(6)))
        poll_equal(lambda: self.value(
            "count(*) from pg_stat_activity where datname = current_database() "
            "and backend_type = 'client backend'"), 1)

    def test_a_database_in_use_can_be_copied(self):
        with database() as original:
            (name,), = sql(original, "create table copied (); "
                                     "select current_database()")
            with database(name) as copy:
                self.assertEqual(sql(copy, "table copied"), [])


@mock.patch("harness.TIMEOUT", 0.03)
class Poll(unittest.TestCase):
    def test_it_returns_the_first_true_result(self):
        with mock.patch("harness.TIMEOUT", 60):
            self.assertEqual(poll(iter([0, [], "a", "b"]).__next__), "a")

    def test_a_timeout_names_the_condition(self):
        def never():
            return []

        line = never.__code__.co_firstlineno
        with self.assertRaisesRegex(
                PollTimeout, rf"harness_test.py:{line} is still \[\].*\nwhy"):
            poll(never, lambda: "why")

    def test_a_timeout_shows_both_values(self):
        with self.assertRaisesRegex(AssertionError, "expected 2\n but got 1"):
            poll_equal(lambda: 1, 2)


if __name__ == "__main__":
    unittest.main()
