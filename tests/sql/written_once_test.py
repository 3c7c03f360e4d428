"""Publishing writes each row once, whatever the event's delivery options."""
import unittest

from harness import migrated_database, sql

ENDPOINTS = """
insert into postrider.tenant values ('t');
insert into postrider.endpoint (public_id, tenant, uid, partition, url)
select gen_random_uuid(), 't', 'e' || n, n, 'https://example.com/'
from generate_series(1, 2) as n;
insert into postrider.subscription select 't', '*', id from postrider.endpoint;
insert into postrider.endpoint_health (endpoint, partition, state)
select id, partition, 'disabled' from postrider.endpoint where uid = 'e2'"""
REWRITES = """
select coalesce(sum(n_tup_upd + n_tup_del
                    + seq_tup_read + coalesce(idx_tup_fetch, 0)), 0)
from pg_stat_xact_user_tables
where relname ~ '^(delivery|scheduled_delivery|(event|attempt)_[0-9]+)$'"""
LATER = "now() + interval '1 h'"


class WrittenOnce(unittest.TestCase):
    def test_nothing_is_read_back_updated_or_deleted(self):
        db = self.enterContext(migrated_database())
        sql(db, ENDPOINTS)
        calls = [
            "ingest_events('{t}', '{a}', null, '{x}', immediates => '{t}')"]
        for time in "deliver_at", "expires_at":
            calls += [
                f"publish('t', 'a', '1', {time} => {LATER})",
                f"publish_to('t', '{{e1,e2}}', 'a', '1', {time} => {LATER})",
                f"publish_many('{{t}}', '{{a}}', '{{1}}', "
                f"{time}s => array[{LATER}])"]
        for call in calls:
            self.assertEqual(
                sql(db, f"select from postrider.{call}; {REWRITES}"), [(0,)],
                call)
        self.assertEqual(sql(db, """
            select count(*), count(expires),
                   (select count(*) from postrider.scheduled_delivery)
            from postrider.delivery"""), [(4, 3, 6)])


if __name__ == "__main__":
    unittest.main()
