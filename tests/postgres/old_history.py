"""Weeks of seeded history, with deliveries that span several days."""
from harness import sql

DAYS = 26

# Ids rise with time, by about two blocks a day. A quarter of the deliveries are
# packed. The others have up to three attempts, which can be weeks apart.
HISTORY = """
select setseed(0.25);
select postrider.make_partition(parent, postrider.utc_day() - ago)
from unnest(array['event', 'attempt']) as parent,
     generate_series(2, %(days)s) as ago;
create temp table made on commit drop as
select n * 1500::int8 as delivery, at, ids[1 + n %% 7 / 6] as endpoint,
       (left(postrider.uuid_at(at)::text, 14) || '7000-8000-'
        || right(md5(n::text), 12))::uuid as event,
       floor(random() * 4)::int as attempts, random() as luck,
       case when random() < 0.2 then interval '9 d' else '7 h' end as gap
from generate_series(1, %(days)s * 5) as n,
     lateral (select now() - (%(days)s * 5 + 1 - n) * interval '287 min')
       as t(at),
     (select array_agg(id order by id) from postrider.endpoint) as e(ids);
insert into postrider.event (id, tenant, kind, type, content_type, payload,
                             first_delivery, last_delivery, deliveries)
select event, 'acme', 'event', case when luck < 0.3 then 'a.b' else 'c.d' end,
       'application/json', '{}', delivery, delivery, 1 from made;
insert into postrider.success (at, block, endpoint, partition, status,
                               deliveries, events, durations_ms, started_ms_ago)
select at, delivery >> 12, endpoint, e.partition, 200, array[delivery],
       array[event], '{5}', '{5}'
from made join postrider.endpoint as e on e.id = endpoint where attempts = 0;
insert into postrider.attempt (at, delivery, endpoint, event, duration_ms,
    partition, number, status, sent, final, outcome, reason, started_at, node)
select moment, delivery, endpoint, event, 5, e.partition, number,
       case when ok then 200 when sent then 500 + number end, sent, final,
       case when ok then 'succeeded' else 'failed' end,
       case when not sent then 'expired'
            when final and not ok then 'exhausted' end, moment, 'old'
from made join postrider.endpoint as e on e.id = endpoint,
     generate_series(0, attempts - 1) as number,
     least(at + number * gap, now() - (9 - number) * interval '1 s') as moment,
     lateral (select number = attempts - 1 and luck < 0.6 as ok,
                     number = attempts - 1 or gap > '1 d' as final,
                     number > 0 or gap < '1 d' or luck < 0.8 as sent) as kind;
insert into postrider.delivery (id, endpoint, stream, deadline, due_at, event,
                                size, partition, attempts, state)
select delivery, endpoint, 0, now() + '9 d', now() + '8 d', event, 2,
       e.partition, attempts, 'retrying'
from made join postrider.endpoint as e on e.id = endpoint
where attempts > 0 and luck > 0.9;
select setval('postrider.delivery_id', max(delivery)) from made"""


def add_history(db, api, url):
    """Returns the ids of a busy and a quiet endpoint, which it creates."""
    body = {"tenant": "acme", "url": url, "types": ["old.*"]}
    endpoints = [api.call("POST", "/v1/endpoints", body)["id"]
                 for _ in range(2)]
    sql(db, HISTORY % {"days": DAYS})
    return endpoints


def finish_indexing(db, step):
    """Repeats a step of the index job until nothing is left to do.

    A step also returns false while a node runs one, so this waits for its lock.
    """
    while sql(db, f"""select from postrider.attempt_index for update;
                      select postrider.{step}""")[0][0]:
        pass


def pages(api, path):
    rows, cursor = [], ""
    while cursor is not None:
        page = api.call("GET", f"{path}{cursor and '&cursor=' + cursor}")
        rows += page["data"]
        cursor = page["next_cursor"]
    return rows
