-- Milliseconds since 1970, clamped to the years 1 to 9999, so that one row with
-- a time such as 'infinity' cannot fail a query.
create or replace function postrider.epoch_ms(moment timestamptz) returns bigint
language sql stable parallel safe as $$
  select case when moment < '0001-01-01 00:00+00' then -62135596800000
              when moment >= '10000-01-01 00:00+00' then 253402300799999
              else floor(extract(epoch from moment) * 1000)::bigint end
$$;

-- Milliseconds from now(), clamped to a century either way, which a node can add
-- to a nanosecond clock.
create or replace function postrider.ms_until(moment timestamptz) returns bigint
language sql stable parallel safe as $$
  select case when moment < now() - interval '876000 h' then -3153600000000
              when moment > now() + interval '876000 h' then 3153600000000
              else (extract(epoch from moment - now()) * 1000)::bigint end
$$;

-- Operands are clamped to 0..2^40, so that a damaged row cannot overflow.
create or replace function postrider.add_counts(a bigint[], b bigint[]) returns bigint[]
language sql immutable parallel safe as $$
  select array_agg(least(greatest(x, 0), 1099511627776)
                   + least(greatest(y, 0), 1099511627776) order by place)
  from unnest(a, b) with ordinality as both_of(x, y, place)
$$;

-- `attempts` counts requests only. The two new columns are the ids that the API
-- takes (core/public_id.cpp). They are computed inline because a reader of the
-- view may not execute our functions.
create or replace view postrider.delivery_status as
select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
       greatest(s.number + s.sent::int - case when s.number <= 0 then 0 else (
         select count(*)::int from postrider.attempt as u
         where u.delivery = s.delivery and u.number < s.number and not u.sent
           and u.final and u.outcome <> 'succeeded') end, 0) as attempts,
       s.due_at, s.ended_at,
       (select 'dlv_' || string_agg(substr(
                 alphabet, substring(bits, i, 5)::int + 1, 1), '' order by i)
        from bitcat(b'00' || s.delivery::bit(48) || s.partition::int::bit(16),
                    ('x' || right(replace(s.event::text, '-', ''), 16))::bit(64))
               as bits,
             generate_series(1, 126, 5) as i) as delivery_id,
       (select 'ep_' || string_agg(substr(
                 alphabet, substring(bits, i, 5)::int + 1, 1), '' order by i)
        from postrider.endpoint as e,
             bitcat(b'00', ('x' || replace(e.public_id::text, '-', ''))::bit(128))
               as bits,
             generate_series(1, 126, 5) as i
        where e.id = s.endpoint) as endpoint_id
from (
  select d.id as delivery, d.event, d.endpoint, d.partition, d.state,
         null::text collate "C" as reason, d.attempts as number, false as sent,
         d.due_at, null::timestamptz as ended_at
  from postrider.delivery as d
  union all
  select a.delivery, a.event, a.endpoint, a.partition, a.outcome, a.reason,
         a.number, a.sent, null, a.at
  from (select distinct on (delivery) * from postrider.attempt
        where final order by delivery, number desc, at desc) as a
  where not exists (select from postrider.delivery as d
                    where d.partition = a.partition and d.id = a.delivery)) as s,
  (values ('0123456789abcdefghjkmnpqrstvwxyz')) as base32(alphabet);

revoke execute on all functions in schema postrider from public;
