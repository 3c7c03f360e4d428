create or replace function postrider.operate_health(
  endpoint bigint, name text, action text, note text) returns boolean
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  was postrider.endpoint_health;
  fresh postrider.endpoint_health;
  moment timestamptz;
begin
  select e.partition into fresh.partition from endpoint as e
  where e.id = endpoint and e.deleted_at is null for no key update;
  if not found then
    return false;
  end if;
  select * into was from endpoint_health as h
  where h.endpoint = endpoint for update;
  if found then
    fresh := was;
  else
    fresh.endpoint := endpoint;
    fresh.state := 'healthy';
    fresh.since := now();
    fresh.origin := 'engine';
    fresh.paused := false;
    fresh.releasing := false;
  end if;
  case action
  when 'pause' then
    fresh.paused := true;
    fresh.paused_at := coalesce(fresh.paused_at, now());
    fresh.pause_note := note;
  when 'resume' then
    if not fresh.paused then
      return true;
    end if;
    fresh.paused := false;
    fresh.paused_at := null;
    fresh.pause_note := '';
    fresh.releasing := fresh.releasing or fresh.state = 'healthy';
    fresh.resuming := fresh.state = 'healthy';
  when 'disable', 'enable' then
    -- What is open goes out, or is cancelled. A healthy endpoint that is enabled
    -- holds nothing meanwhile, and so keeps its place in its order group.
    -- Earlier releases close the circuit only when they see `resuming`.
    if action = 'disable' or fresh.state <> 'healthy'
       or older_node('owner_endings') is not null then
      fresh.releasing := true;
      fresh.resuming := action = 'enable';
    end if;
    fresh.state := case action when 'enable' then 'healthy'
                               else 'disabled' end;
    fresh.since := now();
    fresh.cause := 'operator';
    fresh.origin := 'operator';
    fresh.note := note;
    fresh.rung := 0;
    fresh.trial_at := null;
    fresh.suspended_since := null;
    fresh.retire_at := null;
    fresh.not_before :=
      case when was.handover_until > now() then was.handover_until end;
    fresh.shedding := false;
  end case;
  -- A pause is the operator's until the caller marks it as the portal's.
  if action in ('pause', 'resume') and was.paused_by_portal then
    update endpoint_health as h set paused_by_portal = false
    where h.endpoint = endpoint;
  end if;
  -- Ends the wait that Retry-After added to retries. Blocked rows are due later.
  if action = 'enable' then
    moment := clock_timestamp();
    with postponed as materialized (
      select d.partition, d.id from delivery as d
      where d.endpoint + 0 = endpoint and d.state = 'retrying'
        and d.due_at > now() and d.due_at < now() + interval '1 year'
        and d.backoff_until < d.due_at
      /*plain*/ for no key update skip locked /*end*/)
    update delivery as d set due_at = greatest(d.backoff_until, moment)
    from postponed as p
    where d.partition = any(array[p.partition]) and d.id = p.id
      and d.state = 'retrying';
  end if;
  perform put_health(coalesce(was.state, 'healthy'), fresh, name);
  return true;
end $$;
