"""The summary's totals by error cover more than its largest groups."""
import random
import unittest
from collections import defaultdict

from harness import migrated_database, node, sql

ERRORS = {400: "http_4xx", 429: "http_429", 500: "http_5xx", 503: "http_5xx"}


def time_of(minute):
    return f"2026-01-01T00:{minute:02}:00.000Z"


def totals(letters):
    by_error = defaultdict(list)
    for letter in letters:
        by_error[ERRORS[letter["status"]]].append(letter)
    return sorted(({
        "error": error,
        "count": len(same),
        "endpoints": len({letter["endpoint"] for letter in same}),
        "oldest_at": min(letter["at"] for letter in same),
        "newest_at": max(letter["at"] for letter in same),
    } for error, same in by_error.items()),
        key=lambda total: (-total["count"], total["error"]))


class DeadLetterSummary(unittest.TestCase):
    def test_totals_by_error_follow_the_filter_and_the_key(self):
        db = self.enterContext(migrated_database())
        api, _ = self.enterContext(node(db))
        path = "/v1/dead-letters/summary"
        self.assertEqual(api.call("GET", path)["by_error"], [])

        sql(db, """
            insert into postrider.tenant (id) values ('t0'), ('t1');
            insert into postrider.endpoint (public_id, tenant, partition, url)
            select gen_random_uuid(), 't' || n % 2, 0, 'https://h.example/'
            from generate_series(1, 200) as n;
            select postrider.make_partition('attempt', '2026-01-01')""")
        chance = random.Random(1)
        letters = [{"endpoint": chance.randint(1, 200),
                    "status": chance.choice([*ERRORS]),
                    "at": time_of(chance.randrange(60))} for _ in range(600)]
        sql(db, """
            insert into postrider.attempt (delivery, endpoint, status, at,
              started_at, event, partition, duration_ms, number, sent, final,
              outcome, reason)
            select n, endpoint, status, at, at, gen_random_uuid(), 0, 0, 0,
              true, true, 'failed', 'exhausted'
            from unnest(%s, %s, %s::timestamptz[])
              with ordinality as letter(endpoint, status, at, n)""",
            *([letter[field] for letter in letters] for field in letters[0]))

        summary = api.call("GET", path)
        self.assertEqual(summary["by_error"], totals(letters))
        self.assertEqual(summary["count"], len(letters))
        self.assertEqual(summary["groups"], len({
            (one["endpoint"], ERRORS[one["status"]]) for one in letters}))
        counts = [group["count"] for group in summary["data"]]
        self.assertEqual(counts, sorted(counts, reverse=True))
        self.assertLess(len(counts), summary["groups"])

        self.assertEqual(
            api.call("GET", f"{path}?code=503")["by_error"],
            totals(one for one in letters if one["status"] == 503))
        key = api.call("POST", "/v1/api-keys",
                       {"scopes": ["read"], "tenant": "t1"})["key"]
        self.assertEqual(
            api.call("GET", path, key=key)["by_error"],
            totals(one for one in letters if one["endpoint"] % 2))

        # Two were retried with success: one days later, and one after the
        # database's clock was set back into the previous day.
        sql(db, """
            select postrider.make_partition('attempt', day)
            from unnest('{2025-12-31,2026-01-05}'::date[]) as day;
            insert into postrider.attempt (delivery, endpoint, status, at,
              started_at, event, partition, duration_ms, number, sent, final,
              outcome)
            select delivery, endpoint, 204, at + later, at + later, event, 0, 0,
              1, true, true, 'succeeded'
            from postrider.attempt join (values (1, interval '4 days'),
              (2, '-1 hour')) as retried(delivery, later) using (delivery)""")
        self.assertEqual(api.call("GET", path)["by_error"], totals(letters[2:]))


if __name__ == "__main__":
    unittest.main()
