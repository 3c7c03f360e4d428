-- The functions that read `queue_floor` (README: The floor).

-- Null if there is none.
create or replace function postrider.current_floor() returns postrider.queue_floor
language plpgsql stable
set enable_seqscan = off
set jit = off as $$
begin
  return (select f from postrider.queue_floor as f /*citus: where false */
          order by f.at desc limit 1);
end $$;

create or replace function postrider.has_floor() returns boolean
language sql stable as $$
  select (postrider.current_floor()).at is not null
$$;

-- No queued delivery of the partition has an id up to this. Null means all.
create or replace function postrider.partition_floor(home smallint) returns bigint
language plpgsql stable as $$
declare
  ids bigint[] := (postrider.current_floor()).ids;
begin
  if ids is null then
    return 0;
  elsif home is null then
    return (select min(id) from unnest(ids) as id);
  end if;
  return coalesce(ids[home + 1], 0);
end $$;

-- The same for an endpoint. Its retries have no index by id, so a caller sorts
-- those below the floor. The result is 0 if they are too many for that.
create or replace function postrider.endpoint_floor(endpoint bigint) returns bigint
language plpgsql stable as $$
begin
  if not postrider.has_floor() then
    return 0;
  elsif (select count(*) = 1000
         from postrider.retrying_deliveries($1, '-infinity', 1000)) then
    return 0;
  end if;
  -- A member of an order group can have rows in a former partition.
  return coalesce((
    select postrider.partition_floor(case when e.group_id is null then e.partition end)
    from postrider.endpoint as e where e.id = $1), 0);
end $$;

-- No open delivery of the endpoint, in any state, has an id up to this.
create or replace function postrider.queue_start(endpoint bigint) returns bigint
language plpgsql stable as $$
declare
  floor bigint := postrider.endpoint_floor($1);
begin
  if floor = 0 then
    return 0;
  end if;
  return least(
    floor,
    (select d.id - 1 from postrider.held_deliveries($1, 1) as d),
    (select min(d.id) - 1 from postrider.retrying_deliveries($1, '-infinity', 1000) as d));
end $$;

-- No scheduled delivery is due before this.
create or replace function postrider.schedule_floor() returns timestamptz
language sql stable as $$
  select coalesce((postrider.current_floor()).scheduled, '-infinity')
$$;

-- The open transactions, without their epoch, that may have drawn a delivery id.
-- `nextval` locks the sequence until the transaction has ended, and a publisher
-- takes its transaction id first.
create or replace function postrider.open_publishers() returns bigint[]
language sql as $$
  with locks as materialized (select * from pg_locks)
  select array(
    select x.transactionid::text::bigint from locks as x
    where x.locktype = 'transactionid' and x.mode = 'ExclusiveLock'
      and x.virtualtransaction in (
        select s.virtualtransaction from locks as s
        where s.relation = 'postrider.delivery_id'::regclass
          and s.mode = 'RowExclusiveLock'
          and s.database = (select oid from pg_database
                            where datname = current_database())))
$$;
