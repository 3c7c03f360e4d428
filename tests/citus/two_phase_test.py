"""Every worker that a transaction writes to takes part in two-phase commit."""
import re
import unittest
from collections import deque
from contextlib import closing
from itertools import product

import psycopg2
from citus_cluster import CitusCluster
from harness import postrider, sql

SET_UP = """
insert into postrider.tenant (id) values ('t');
insert into postrider.endpoint (public_id, tenant, url, partition)
select gen_random_uuid(), 't', 'http://x/', generate_series(0, 15);
insert into postrider.subscription select 't', 'a', id from postrider.endpoint;
select postrider.publish('t', 'a', '1', 'used');
select postrider.publish('t', 'a', '1', deliver_at => now() + interval '1 h')"""
# Citus opens no transaction for a read in the last two.
OPENINGS = ("begin", "select",
            "begin; set local citus.select_opens_transaction_block = off")
READS = ("null", "perform from postrider.delivery_status",
         "perform from postrider.event; perform from postrider.attempt",
         "perform postrider.publish('t', 'a', '1', 'used')")
AS_PRODUCER = "set local role postrider_producer; "
WRITES = (
    AS_PRODUCER + "perform postrider.publish('t', 'a', '1')",
    AS_PRODUCER + "perform postrider.publish_many('{t}', '{a}', '{1}')",
    AS_PRODUCER + "perform postrider.publish_many('{t}', '{unrouted}', '{1}')",
    AS_PRODUCER + "perform postrider.publish_batch("
                  "'{t}', '{a}', array['1'::bytea])",
    """perform postrider.end_deliveries(array[partition], array[id],
                                        '{withdrawn}')
       from (table postrider.scheduled_delivery limit 1) as first""")


class TwoPhaseCommit(unittest.TestCase):
    def commands_of(self, connection, *statements):
        """Commits them; returns each remote command and its connection."""
        connection.notices = deque()
        for statement in *statements, "commit":
            connection.cursor().execute(statement)
        return re.findall(r"issuing (.*?)connectionId: (\d+)",
                          "".join(connection.notices), re.DOTALL)

    def test_after_reading_the_same_shards(self):
        db = self.enterContext(CitusCluster(2, "fsync=off")).coordinator.url
        postrider("migrate", "distribute", "--shards", "4", db=db)
        sql(db, SET_UP)
        connection = self.enterContext(closing(psycopg2.connect(
            db, options="-c citus.log_remote_commands=on")))
        connection.autocommit = True
        for opening, read, write in product(OPENINGS, READS, WRITES):
            with self.subTest(opening=opening, read=read, write=write):
                commands = self.commands_of(
                    connection, opening, f"do $$ begin {read}; {write}; end $$")
                written, prepared = (
                    {link for text, link in commands if text.startswith(start)}
                    for start in ("COPY postrider.", "PREPARE TRANSACTION"))
                self.assertTrue(written)
                self.assertLessEqual(written, prepared)


if __name__ == "__main__":
    unittest.main()
