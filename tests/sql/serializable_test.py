"""Serializable producers of different tenants do not conflict."""
import unittest
from contextlib import closing

import psycopg2

from publish_case import PublishCase

LATER = "now() + '1 h'"
ONE = "publish(%(tenant)s, 'a', '{}'::text"
TO = "publish_to(%(tenant)s, array[%(endpoint)s], 'a', '{}'::text"
MANY = "publish_many(array[%(tenant)s], array['a'], array['{}']"
KEY = "gen_random_uuid()::text"
CALLS = [
    *(f"{form}{options})" for form in (ONE, TO) for options in (
        "", f", key => {KEY}", f", expires_at => {LATER}",
        f", deliver_at => {LATER}",
        f", key => {KEY}, deliver_at => {LATER}, "
        "expires_at => now() + '2 h'")),
    *(f"{MANY}{options})" for options in (
        "", f", keys => array[{KEY}]", f", expires_ats => array[{LATER}]",
        f", deliver_ats => array[{LATER}]"))]


class Serializable(PublishCase):
    def producer(self, tenant):
        (endpoint,) = self.owner.execute("""
            with made as (
              insert into postrider.endpoint (public_id, tenant, partition, url)
              values (gen_random_uuid(), %s, 7, 'https://receiver.example')
              returning *),
            subscribed as (
              insert into postrider.subscription
              select tenant, '*', id from made)
            select postrider.endpoint_public_id(public_id) from made""",
                                         [tenant]).fetchone()
        connection = self.enterContext(closing(psycopg2.connect(self.db)))
        connection.set_session(isolation_level="SERIALIZABLE")
        return connection, {"tenant": tenant, "endpoint": endpoint}

    def test_interleaved_transactions_commit(self):
        producers = [self.producer("t"), self.producer("42")]
        for call in CALLS:
            with self.subTest(call):
                for connection, _ in producers:
                    connection.rollback()
                for connection, values in producers * 2:
                    cursor = connection.cursor()
                    cursor.execute(
                        f"select deliveries from postrider.{call}", values)
                    self.assertEqual(cursor.fetchall(), [(1,)])
                for connection, _ in producers:
                    connection.commit()


if __name__ == "__main__":
    unittest.main()
