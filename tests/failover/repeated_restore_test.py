"""Sequence numbers keep rising when a restore erases earlier jumps."""
import unittest

from harness import poll, postrider
from servers import Server, url
from tenant_traffic import Case, changes_seen, from_now, frozen

DAY = 86_400
PER_SECOND = 1_000_000


def declare(server, seconds_ago):
    postrider("history", "declare-restore", "--backup-time",
              from_now(-seconds_ago), db=url(server.folder))


class RepeatedRestore(Case):
    def erase_a_jump(self, server, restore):
        """The backup knows neither the two nodes nor their last jump."""
        db = url(server.folder)
        with self.node(db) as (api, _):
            self.subscribe(api, "ann")
        server.dump()
        declare(server, DAY)
        with self.node(db) as (a, admin_a), self.node(db) as (b, admin_b):
            self.publish(a, "ann", "before")
            self.check_record(server, self.accepted)
            before = self.requests[:]
            restore([a, b])
            self.assertTrue(poll(lambda: changes_seen(admin_a)["lossy"]
                                 and changes_seen(admin_b)["lossy"]))
            self.publish(b, "ann", "after")
            self.check_record(server, [("ann", "after")])
            self.check_numbers_rise(before, [("ann", "after")])

    def test_running_nodes_remember_the_jump(self):
        server = Server(self, reveals_cluster=True).start()
        self.erase_a_jump(server, lambda _: server.restore())

    def test_they_correct_a_declaration_that_came_first(self):
        server = Server(self).start()

        def restore(nodes):
            with frozen(nodes):
                # A frozen node may hold a lock.
                server.sql("""select pg_terminate_backend(pid)
                    from pg_stat_activity where usename = 'postrider'""")
                server.restore()
                declare(server, 1)

        self.erase_a_jump(server, restore)

    def test_declarations_count_no_period_twice(self):
        server = Server(self).start()
        previous = 0
        for days_ago, counted in (1, 1), (1, 1), (3, 3), (2, 3):
            declare(server, days_ago * DAY)
            offset = server.value(
                "select max(sequence_offset) from postrider.history")
            self.assertGreater(offset, previous + 60 * PER_SECOND)
            self.assertEqual(offset // (DAY * PER_SECOND), counted)
            previous = offset


if __name__ == "__main__":
    unittest.main()
