-- Older nodes leave this kind alone. Their replays do not wait for its steps, so
-- both could send the same event.
alter table postrider.operation
  drop constraint operation_kind_check,
  add constraint operation_kind_check
    check (kind in ('replay', 'retry', 'bulk_replay', 'erase', 'recover'))
    not valid;
insert into postrider.feature values ('recover', 117, false);

-- An event's deliveries to an endpoint other than `id`: the original and the
-- latest 20 that were created later, by a replay or when it became due.
create or replace function postrider.other_deliveries(
  endpoint bigint, event uuid, id bigint)
returns table (delivery bigint, delivery_id text, state text, is_open boolean)
language plpgsql stable rows 2
set search_path = postrider, pg_temp
set jit = off as $$
declare
  ids bigint[];
begin
  select array(select r.delivery from replayed as r
               where r.event = $2 and r.endpoint = $1
               order by r.delivery desc limit 20) into ids;
  return query
    select s.delivery, s.delivery_id, s.state, s.ended_at is null
    from (select unnest(ids)
          union
          select d.id from event_by_id($2) as v,
            event_deliveries($1, $2, v.first_delivery, v.last_delivery) as d(id))
           as o(id),
         delivery_status_of(o.id) as s
    where o.id <> $3;
end $$;

-- A delivery's final attempts after the one with this number and time. The bound
-- on the time skips earlier days, and allows for a clock that was set back.
create or replace function postrider.later_ends(
  home smallint, id bigint, number smallint, at timestamptz)
returns setof smallint
language sql stable rows 1 as $$
  select a.number from postrider.attempt as a
  where a.delivery = $2 and a.final and a.number > $3
    and a.at > $4 - interval '2 h'
    /*citus: and a.partition = $1 */
$$;

revoke execute on all functions in schema postrider from public;
