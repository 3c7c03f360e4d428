"""Two nodes under load, and a promoted standby that lacks recent writes."""
import os
import random
import time
import unittest

from harness import poll
from servers import Pair
from tenant_traffic import Case, changes_seen, from_now, frozen, misbehave

FIRST_SEED = int(os.environ.get("POSTRIDER_SEED", 1))
SEEDS = 20 if os.environ.get("POSTRIDER_LONG") else 2
BATCH = {"max_events": 5, "max_wait_ms": 50}
DAY = 86400


def endpoint_sets(dice):
    """The fields of six endpoints or order groups, which cover each feature."""
    def ordered(**fields):
        return {"ordering": dice.choice(["fifo", "strict"]), **fields}

    member = ordered(order_group="g", commit_order=dice.random() < 0.5)
    sets = [[{"ordering": "strict"}], [{"ordering": "none"}],
            [{"ordering": "none", "batch": BATCH}], [ordered(batch=BATCH)],
            [ordered(commit_order=True)],
            [member, member | dice.choice([{}, {"batch": BATCH}])]]
    dice.shuffle(sets)
    return sets


def make_due(server, key):
    server.sql("""update postrider.scheduled_delivery set due_at = now()
        where event in (select id from postrider.event where key = %s)""", key)


class Asynchronous(Case):
    def fail_over(self, seed):
        dice = random.Random(seed)
        pair = Pair(self, reveals_cluster=dice.random() < 0.3)
        db = pair.address if seed % 2 else pair.host_list
        if seed % 2 == 0:
            self.settings = ()  # the default heartbeat and lease
        self.receiver.respond = misbehave
        with self.node(db) as (a, admin_a), self.node(db) as (b, admin_b):
            tenants = ["ann", "bea", "cai"]
            sets = endpoint_sets(dice)
            for tenant in tenants:
                for number, fields in enumerate(
                        [{"ordering": "fifo"}, *sets.pop(), *sets.pop()]):
                    self.subscribe(a, tenant, f"e{number}", **fields)
            # The first becomes due in both histories, the other in the new one.
            twice, once = [(dice.choice(tenants), key)
                           for key in ("due-twice", "due-once")]
            for scheduled in twice, once:
                self.publish(a, *scheduled, from_now(DAY))
            with self.load(seed, [a, b], pair.address, tenants, scheduled=0.2):
                self.await_more(dice.randrange(5, 30))
                survivors = self.accepted[:]
                pair.cut()
                make_due(pair.primary, "due-twice")
                for name in "abc":
                    self.subscribe(dice.choice([a, b]), "lost", name)
                self.publish(a, "lost", "first")
                self.await_arrival("first")
                self.await_arrival("due-twice")
                tenants.append("lost")
                self.await_more(dice.randrange(10, 60))
                tenants.remove("lost")
                with frozen(dice.choice([[], [a], [a, b]])):
                    pair.fail_over()
                    before, promoted = self.requests[:], time.monotonic()
                    self.assertEqual(self.arrivals("due-once"), [])
                    for _, key in twice, once:
                        make_due(pair.standby, key)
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
            self.check_numbers_rise(before, later + [once])
            self.check_order()
            self.check_sent_again("due-twice", before)
            self.assertEqual(pair.standby.sql(
                "select from postrider.tenant where id = 'lost'"), [])
            for admin in admin_a, admin_b:
                self.assertTrue(poll(lambda: changes_seen(admin)["lossy"]))
                self.assertEqual(changes_seen(admin), {"intact": 0, "lossy": 1})
                self.assertRegex(admin.log.read_text(),
                                 r"timeline 2.*after 20\S+Z may be missing")

    def check_sent_again(self, key, before):
        """Each endpoint gets it with the same id, and with higher numbers."""
        arrivals = self.arrivals(key)
        self.assertEqual(len({(one.path, one.id) for one in arrivals}),
                         len({one.path for one in arrivals}))
        for first in before:
            if first.payload["key"] == key:
                last = [one for one in arrivals if one.id == first.id][-1]
                for name in "Sequence", "Stream-Sequence":
                    self.assertGreater(last.number(name), first.number(name))


for each in range(FIRST_SEED, FIRST_SEED + SEEDS):
    setattr(Asynchronous, f"test_seed_{each}",
            lambda self, seed=each: self.fail_over(seed))

if __name__ == "__main__":
    unittest.main()
