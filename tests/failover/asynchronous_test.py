"""Two nodes under load, and a promoted standby that lacks recent writes."""
import os
import random
import time
import unittest

from harness import poll
from servers import Pair
from tenant_traffic import Case, changes_seen, frozen, misbehave

FIRST_SEED = int(os.environ.get("POSTRIDER_SEED", 1))
SEEDS = 20 if os.environ.get("POSTRIDER_LONG") else 2


class Asynchronous(Case):
    def fail_over(self, seed):
        dice = random.Random(seed)
        pair = Pair(self, reveals_cluster=dice.random() < 0.3)
        db = pair.address if seed % 2 else pair.host_list
        self.receiver.respond = misbehave
        with self.node(db) as (a, admin_a), self.node(db) as (b, admin_b):
            tenants = ["ann", "bea", "cai"]
            for tenant in tenants:
                for ordering in "fifo", dice.choice(["fifo", "strict"]):
                    self.subscribe(a, tenant, f"{ordering}{dice.random()}",
                                   ordering=ordering)
            with self.load(seed, [a, b], pair.address, tenants):
                self.await_more(dice.randrange(5, 30))
                survivors = self.accepted[:]
                pair.cut()
                for name in "abc":
                    self.subscribe(dice.choice([a, b]), "lost", name)
                self.publish(a, "lost", "first")
                self.await_arrival("first")
                tenants.append("lost")
                self.await_more(dice.randrange(10, 60))
                tenants.remove("lost")
                with frozen(dice.choice([[], [a], [a, b]])):
                    pair.fail_over()
                    promoted, before = time.monotonic(), self.requests[:]
                    for number in range(dice.randrange(3, 30)):
                        self.publish_in_sql(pair.address, dice.choice(tenants),
                                            f"early-{number}")
                    time.sleep(dice.random())
                for name in "abc":
                    self.subscribe(dice.choice([a, b]), "new", name)
                self.publish(b, "new", "second")
                tenants.append("new")
                self.await_more(40)
            later = self.accepted_since(promoted)
            self.check_record(pair.standby, survivors + later)
            self.check_numbers_rise(before, later)
            self.assertEqual(pair.standby.sql(
                "select from postrider.tenant where id = 'lost'"), [])
            for admin in admin_a, admin_b:
                self.assertTrue(poll(lambda: changes_seen(admin)["lossy"]))
                self.assertEqual(changes_seen(admin), {"intact": 0, "lossy": 1})
                self.assertRegex(admin.log.read_text(),
                                 r"timeline 2.*after 20\S+Z may be missing")


for each in range(FIRST_SEED, FIRST_SEED + SEEDS):
    setattr(Asynchronous, f"test_seed_{each}",
            lambda self, seed=each: self.fail_over(seed))

if __name__ == "__main__":
    unittest.main()
