-- Changes of endpoints' health. Triggers write them, so older nodes do too.
create table postrider.health_change (
  endpoint bigint not null references postrider.endpoint on delete cascade,
  id       bigint generated always as identity,
  at       timestamptz not null default now(),
  -- A health state, or `paused`.
  was      text not null,
  became   text not null,
  cause    text not null,
  origin   text not null,
  reason   text not null,
  primary key (endpoint, id)
);
create index health_change_at on postrider.health_change (at);

-- Keeps the latest 100 changes of an endpoint. Writers of one endpoint's health
-- hold its row lock, so its ids rise in commit order.
create or replace function postrider.record_health_change() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
declare
  was constant text := coalesce(old.state, 'healthy');
  was_paused constant boolean := coalesce(old.paused, false);
begin
  if (was, was_paused) = (new.state, new.paused)
     or exists (select from endpoint
                where id = new.endpoint and deleted_at is not null) then
    return null;
  end if;
  if was <> new.state then
    insert into health_change (endpoint, was, became, cause, origin, reason)
    values (new.endpoint, was, new.state, new.cause, new.origin, new.note);
  end if;
  if was_paused <> new.paused then
    insert into health_change (endpoint, was, became, cause, origin, reason)
    values (new.endpoint,
            case when was_paused then 'paused' else new.state end,
            case when was_paused then new.state else 'paused' end,
            'operator', 'operator', new.pause_note);
  end if;
  delete from health_change
  where endpoint = new.endpoint
    and id <= (select id from health_change where endpoint = new.endpoint
               order by id desc offset 100 limit 1);
  return null;
end $$;

-- A deleted endpoint keeps its row, so the foreign key does not do this.
create or replace function postrider.forget_health_changes() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  delete from health_change where endpoint = new.id;
  return null;
end $$;

create trigger record_health_change
after insert or update on postrider.endpoint_health
for each row execute function postrider.record_health_change();

create trigger forget_health_changes
after update of deleted_at on postrider.endpoint
for each row when (new.deleted_at is not null)
execute function postrider.forget_health_changes();

revoke execute on all functions in schema postrider from public;
