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
