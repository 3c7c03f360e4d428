-- Checks and applies the times of a `publish` or `publish_many` call. `events`
-- has an element for each event, which is null for a duplicate.
create or replace function postrider.schedule_published(
  events uuid[], deliver_ats timestamptz[], expires_ats timestamptz[])
returns void
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  n int := cardinality(events);
  older text;
begin
  if n <> cardinality(deliver_ats) or n <> cardinality(expires_ats) then
    perform refuse('arrays', 'of different lengths',
                   format('give %s elements in each, or null', n));
  end if;
  deliver_ats := one_based('deliver_ats', deliver_ats);
  expires_ats := one_based('expires_ats', expires_ats);
  perform check_schedule(
            case when n > 1 then format('event %s: ', place) else '' end,
            deliver_at, expires_at)
  from unnest(deliver_ats, expires_ats) with ordinality
         as given(deliver_at, expires_at, place)
  where num_nonnulls(deliver_at, expires_at) > 0;
  if not found then
    return;
  end if;
  older := node_without_scheduling();
  if older is not null then
    raise 'postrider: deliver_at and expires_at cannot be used until node % has '
          'been upgraded or stopped', quote_literal(older)
      using errcode = 'object_not_in_prerequisite_state';
  end if;
  perform apply_schedule(events, deliver_ats, expires_ats);
end $$;
