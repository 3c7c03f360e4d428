"""A delivery in each place that delivery_status reads."""
from harness import sql

# Deliveries 1 to 3 are queued, scheduled and failed. Those from 100 are packed.
HISTORY = """
insert into postrider.tenant (id) values ('t');
insert into postrider.endpoint (public_id, tenant, partition, url)
values (gen_random_uuid(), 't', 0, 'http://127.0.0.1:1/');
insert into postrider.delivery (id, endpoint, stream, deadline, event, size,
                                partition)
values (1, 1, 0, now(), gen_random_uuid(), 2, 0);
insert into postrider.scheduled_delivery
values (2, 1, now() + '1 day', gen_random_uuid(), 0);
insert into postrider.attempt (started_at, delivery, endpoint, event, partition,
                               number, duration_ms, sent, final, outcome,
                               reason)
values (now(), 3, 1, gen_random_uuid(), 0, 0, 5, true, true, 'failed',
        'rejected');
insert into postrider.success (block, endpoint, partition, deliveries, events,
                               durations_ms, started_ms_ago)
select n >> 12, 1, 0, array_agg(n), array_agg(md5(n::text)::uuid), array_agg(5),
       array_agg(5)
from generate_series(100::bigint, 400000, 16) as n group by n >> 12, n >> 10;
analyze"""


def check_lookups(case, db):
    for delivery, states in (
            (1, ["queued"]), (2, ["scheduled"]), (3, ["failed"]),
            (100, ["succeeded"]), (4084, ["succeeded"]),
            (4100, ["succeeded"]), (101, []), (-1, []), (None, [])):
        found = sql(db, "select * from postrider.delivery_status_of(%s)",
                    delivery)
        case.assertEqual([row[4] for row in found], states, delivery)
        case.assertEqual(found, sql(
            db, "select * from postrider.delivery_status "
            "where delivery = %s", delivery))
