"""Moves Citus shards between the workers while a script plays."""
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager

import psycopg2
from harness import CITUS_WORKERS, CLUSTER, sql

TABLES = ("delivery", "event", "event_key")
PLACEMENTS = """
select shardid, nodeid from pg_dist_shard
join pg_dist_placement using (shardid) join pg_dist_node using (groupid)
where logicalrelid = ('postrider.' || %s)::regclass order by nodeid, shardid"""


def unbalance(db):
    for table in TABLES:
        (shard, source), *_, (_, target) = sql(db, PLACEMENTS, table)
        sql(db, "select citus_move_shard_placement(%s, %s, %s, 'block_writes')",
            shard, source, target)


def rebalance(db, delay):
    time.sleep(delay)
    before = [sql(db, PLACEMENTS, table) for table in TABLES]
    with closing(psycopg2.connect(CLUSTER)) as lock:
        # Copies of one template would give their slots the same names.
        lock.autocommit = True
        lock.cursor().execute("select pg_advisory_lock(2)")
        sql(db, "select rebalance_table_shards("
            "rebalance_strategy => 'by_shard_count')")
    for table, placements in zip(TABLES, before):
        assert sql(db, PLACEMENTS, table) != placements, f"{table} did not move"


@contextmanager
def rebalancing(db, delay):
    """Starts a rebalance `delay` seconds into the block, and waits for it."""
    if not CITUS_WORKERS or delay is None:
        yield
        return
    unbalance(db)
    with ThreadPoolExecutor(1) as thread:
        done = thread.submit(rebalance, db, delay)
        yield
    done.result()
