-- Records that the database may have lost committed transactions, and returns
-- the new row. All that was committed before `intact_until` is still there.
-- The caller holds the advisory lock 7305452081.
create or replace function postrider.begin_history(
  cause text, cluster text, objects text, timeline bigint,
  intact_until timestamptz) returns postrider.history
language plpgsql set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  undecided_from timestamptz;
  begun history;
begin
  -- Nothing was sent under an undecided history, so the new one replaces it.
  delete from history as h where h.outcome is null
  returning h.missing_from into undecided_from;
  insert into history (number, cause, cluster, objects, timeline, missing_from,
                       lost, sequence_offset)
  select max(h.number) + 1, cause, cluster, objects, timeline,
         greatest(least(intact_until, undecided_from), '1970-01-01Z'),
         cause <> 'failover' or undecided_from is not null,
         max(h.sequence_offset)
  from history as h
  returning * into begun;
  return begun;
end $$;
