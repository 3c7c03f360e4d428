-- Registers a node as a witness of the current history, which it begins if the
-- server is not the recorded one or has lost what the node saw. `survived` says
-- whether all that the node saw until `last_seen` is still there; both are null
-- for a node that has just started. Sequence numbers were at most `reached` when
-- its previous history began, at `reached_at`; a restore can erase that history.
create or replace function postrider.join_history(
  witness uuid, beats bigint, lease_ms bigint, cluster text, objects text,
  timeline bigint, survived boolean, last_seen timestamptz, reached bigint,
  reached_at timestamptz)
returns postrider.history
language plpgsql set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  latest history;
  cause text;
begin
  perform pg_advisory_xact_lock(7305452081);
  select * into strict latest from history as h order by h.number desc limit 1;
  if latest.objects <> objects or latest.cluster <> cluster
     or latest.timeline > timeline then
    cause := 'restore';
  elsif latest.timeline < timeline then
    cause := 'failover';
  elsif not survived and not exists (
      select from history as h
      where h.outcome is null
         or h.outcome <> 'intact' and h.decided_at > last_seen
            and (h.outcome <> 'jumped' or h.sequence_offset
                 >= reached + 1000000 * extract(
                      epoch from last_seen - greatest(reached_at, h.missing_from)))) then
    cause := 'rewind';
  end if;
  if cause is not null then
    -- Another node may have written since the change, so later times are no
    -- evidence.
    latest := begin_history(cause, cluster, objects, timeline, coalesce(
      (select max(t.at)
       from (select w.seen_at from history_witness as w
             union all select h.decided_at from history as h) as t(at)
       where t.at <= coalesce(last_seen, 'infinity')), last_seen));
  end if;

  update history as h
  set cluster = coalesce(h.cluster, cluster), objects = objects,
      timeline = coalesce(h.timeline, timeline),
      lost = h.lost or h.outcome is null and survived is false,
      confirmed = h.confirmed or h.outcome is null and survived is true
  where h.number = latest.number and (h.outcome is null or h.objects is null);

  insert into history_witness as w (id, history, beats, lease_ms, reached,
                                    reached_at)
  values (witness, latest.id, beats, lease_ms, reached, reached_at)
  on conflict on constraint history_witness_pkey do update
  set history = excluded.history, beats = excluded.beats,
      reached = excluded.reached, reached_at = excluded.reached_at,
      seen_at = excluded.seen_at, server_started = excluded.server_started;
  latest := decide_history();
  if latest.outcome is not null then
    delete from history_witness as w
    where w.lease_ms = 0 or w.seen_at < now() - interval '7 days';
  end if;
  return latest;
end $$;
