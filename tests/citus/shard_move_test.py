"""An outcome that waits for its shard to move, on the shared Citus cluster."""
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import psycopg2

from harness import poll, servers_of, sql

sys.path.append(str(Path(__file__).parents[1] / "lifecycle"))
from lifecycle_case import LifecycleCase  # noqa: E402

MOVE = """
select shardid, source.nodeid, target.nodeid, target.nodeport
from postrider.endpoint, pg_dist_placement
join pg_dist_node as source using (groupid), pg_dist_node as target
where target.groupid not in (0, source.groupid) and shardid
  = get_shard_id_for_distribution_column('postrider.delivery', partition)"""
WAITING = """select from pg_stat_activity
             where datname = current_database() and wait_event = %s"""


class ShardMove(LifecycleCase):
    def respond(self, request):
        self.may_respond.wait(30)
        return 204

    def await_empty_queue(self):
        self.wait(lambda: not sql(self.db, "select 1 from postrider.delivery"))

    def respond_during_move(self):
        """Returns whether the shard's new worker got the outcome."""
        (*move, port), = sql(self.db, MOVE)
        workers = servers_of(self.db)[1:]
        target, = (one for one in workers if f"port={port}" in one)
        with (ThreadPoolExecutor() as threads,
              closing(psycopg2.connect(target)) as blocker):
            # Stops the move after it has blocked writes, and before the copy.
            blocker.cursor().execute(
                f"create table postrider.delivery_{move[0]} ()")
            moved = threads.submit(sql, self.db, """
                select citus_move_shard_placement(%s, %s, %s, 'block_writes');
                """, *move)
            self.wait(lambda: sql(target, WAITING, "transactionid"))
            self.may_respond.set()
            waiting, = poll(lambda: [
                one for one in workers if sql(one, WAITING, "advisory")])
        moved.result()
        sql(self.db, "call citus_cleanup_orphaned_resources()")
        return waiting == target

    def test_a_success_is_recorded_by_whichever_worker_gets_it(self):
        self.endpoint(timeout_seconds=30)
        # Otherwise a slow move would make the node repeat its statement.
        sql(self.db,
            "alter function postrider.settle_on_shards set lock_timeout = 0")
        # The workers take turns, and so do the moves' targets.
        for first in range(0, 12, 2):
            self.may_respond = threading.Event()
            self.publish([first])
            self.wait(lambda: first in self.numbers())
            reached_target = self.respond_during_move()
            self.await_empty_queue()
            self.publish([first + 1])
            self.await_empty_queue()
            self.assertEqual(self.numbers(), list(range(first + 2)))
            if reached_target:
                return
        self.fail("no outcome went to the shard's new worker")


if __name__ == "__main__":
    unittest.main()
