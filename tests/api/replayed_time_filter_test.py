"""A replay gives an old event a new delivery id, out of time order."""
import datetime
import random
import unittest

from harness import migrated_database, node, sql
from sampling import sampled

NOW = datetime.datetime.now(datetime.timezone.utc)
HOURS = 12


def hours_ago(hours):
    return f"{NOW - datetime.timedelta(hours=hours):%FT%TZ}"


class ReplayedTimeFilter(unittest.TestCase):
    def add_delivery(self, db, delivery, event, replayed):
        sql(db, """
            insert into postrider.attempt (delivery, endpoint, event, partition,
              duration_ms, number, sent, final, outcome, started_at)
            select %s, id, %s, partition, 0, 0, true, true, 'succeeded', now()
            from postrider.endpoint""", delivery, event)
        if replayed:
            sql(db, """insert into postrider.replayed
                select %s, id, %s from postrider.endpoint""", event, delivery)

    def count(self, api, query):
        found, cursor = [], ""
        while cursor is not None:
            page = api.call("GET", f"/v1/deliveries?limit=3&{query}"
                            + (cursor and f"&cursor={cursor}"))
            found += [row["id"] for row in page["data"]]
            cursor = page["next_cursor"]
        self.assertEqual(len(found), len(set(found)))
        return len(found)

    def test_every_time_range_lists_exactly_its_deliveries(self):
        db = self.enterContext(migrated_database())
        api, _ = self.enterContext(node(db))
        api.call("PUT", "/v1/tenants/t", {})
        api.call("POST", "/v1/endpoints", {
            "tenant": "t", "url": "http://127.0.0.1:8009/", "types": ["*"]})
        chance = random.Random(1)
        events, ages = {}, []
        # Each hour brings an event and the replay of an earlier one. The gaps
        # between ids stand for other traffic.
        for hour in reversed(range(HOURS)):
            (events[hour],), = sql(db, "select postrider.uuid_at(%s)::text",
                                   hours_ago(hour + 0.5))
            earlier = chance.choice([*events])
            for age, replayed in (hour, False), (earlier, True):
                ages.append(age)
                self.add_delivery(db, len(ages) * 50_000, events[age], replayed)
        ranges = [(oldest, newest) for oldest in range(HOURS, 0, -1)
                  for newest in range(oldest)]
        for oldest, newest in sampled(ranges, 10):
            query = f"since={hours_ago(oldest)}&until={hours_ago(newest)}"
            self.assertEqual(self.count(api, query),
                             sum(newest <= age < oldest for age in ages), query)


if __name__ == "__main__":
    unittest.main()
