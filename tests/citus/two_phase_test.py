"""Every worker that a transaction writes to takes part in two-phase commit."""
import re
import unittest
from collections import deque
from contextlib import closing

import psycopg2
from citus_cluster import CitusCluster
from harness import postrider, sql

SET_UP = """
insert into postrider.tenant (id) values ('t');
insert into postrider.endpoint (public_id, tenant, url, partition)
select gen_random_uuid(), 't', 'http://x/', generate_series(0, 15);
insert into postrider.subscription select 't', 'a', id from postrider.endpoint;
select postrider.publish('t', 'a', '1', deliver_at => now() + interval '1 h')"""
READS = ("select", "table postrider.delivery_status",
         "table postrider.event; table postrider.attempt")
AS_PRODUCER = "set local role postrider_producer; "
WRITES = (
    AS_PRODUCER + "select postrider.publish('t', 'a', '1')",
    AS_PRODUCER + "select postrider.publish_many('{t}', '{a}', '{1}')",
    AS_PRODUCER + "select postrider.publish_many('{t}', '{unrouted}', '{1}')",
    """select postrider.end_deliveries(array[partition], array[id],
                                       '{withdrawn}')
       from (table postrider.scheduled_delivery limit 1) as first""")


class TwoPhaseCommit(unittest.TestCase):
    def commands_of(self, db, *statements):
        """Commits them; returns each remote command and its connection."""
        with closing(psycopg2.connect(db)) as connection, connection:
            connection.notices = deque()
            for statement in "set citus.log_remote_commands = on", *statements:
                connection.cursor().execute(statement)
        return re.findall(r"issuing (.*?)connectionId: (\d+)",
                          "".join(connection.notices), re.DOTALL)

    def test_after_reading_the_same_shards(self):
        db = self.enterContext(CitusCluster(2, "fsync=off")).coordinator.url
        postrider("migrate", "distribute", "--shards", "4", db=db)
        sql(db, SET_UP)
        for read in READS:
            for write in WRITES:
                with self.subTest(read=read, write=write):
                    commands = self.commands_of(db, read, write)
                    written, prepared = (
                        {link for text, link in commands
                         if text.startswith(start)}
                        for start in ("COPY postrider.", "PREPARE TRANSACTION"))
                    self.assertTrue(written)
                    self.assertLessEqual(written, prepared)


if __name__ == "__main__":
    unittest.main()
