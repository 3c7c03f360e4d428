"""Tenants take turns when more deliveries are due than one release takes."""
import unittest

from harness import migrated_database, sql


class ScheduleTurns(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(migrated_database())

    def schedule(self, tenant, *seconds):
        """Its events are numbered by `seconds`, and due in that order."""
        sql(self.db, """
            select postrider.ensure_tenant(%s);
            with made as (
              insert into postrider.endpoint (public_id, tenant, url, partition)
              values (gen_random_uuid(), %s, 'http://127.0.0.1:1/', 0)
              returning tenant, id)
            insert into postrider.subscription (tenant, pattern, endpoint)
            select tenant, '*', id from made""", tenant, tenant)
        for second in seconds:
            sql(self.db, """
                select postrider.publish(%s, 'a', '{}'::text, %s, deliver_at =>
                  date_trunc('day', now()) + interval '2 days' + %s::interval)
                """, tenant, f"{tenant}{second}", f"{second} s")

    def fall_due(self):
        sql(self.db, """update postrider.scheduled_delivery
                        set due_at = due_at - interval '3 days'""")

    def queued(self):
        keys = dict(sql(self.db, "select id, key from postrider.event"))
        return [keys[event] for event, in sql(
            self.db, "select event from postrider.delivery order by id")]

    def release(self, chunk, times=1):
        """Returns the keys of the events that have joined the queue."""
        before = len(self.queued())
        sql(self.db, f"select postrider.release_scheduled({chunk});" * times)
        return " ".join(self.queued()[before:])

    def test_a_backlog_does_not_delay_another_tenant(self):
        self.schedule("a", *range(9, 0, -1))
        self.schedule("b", 22, 21, 20)
        self.fall_due()
        self.schedule("c", 0)
        self.assertEqual([self.release(4) for _ in range(4)], [
            "a1 a2 b20 b21", "a3 a4 a5 b22", "a6 a7 a8 a9", ""])

    def test_every_tenant_is_reached_if_they_outnumber_a_release(self):
        self.schedule("a", *range(9))
        self.schedule("e", 20)
        self.fall_due()
        for tenant in "bcd":
            self.schedule(tenant, 0)
        self.assertEqual(self.release(2, times=3), "a0 a1 a2 a3 a4 e20")

    def test_no_turn_passes_a_delivery_that_an_older_release_scheduled(self):
        self.schedule("a", *range(6))
        self.schedule("b", 20, 21)
        sql(self.db, "update postrider.scheduled_delivery set owner = ''"
            " where extract(second from due_at) < 21")
        self.fall_due()
        self.assertEqual(self.release(2, times=3), "a0 a1 a2 a3 a4 a5")
        self.assertEqual(self.release(2), "b20 b21")


if __name__ == "__main__":
    unittest.main()
