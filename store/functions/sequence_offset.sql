-- What is added to a delivery's id to make its sequence number: the offset in
-- force at its first attempt, so that retries keep their number. Without an
-- unpacked attempt, the offset in force at `otherwise`.
create or replace function postrider.sequence_offset(
  home smallint, id bigint, otherwise timestamptz) returns bigint
language plpgsql stable set search_path = postrider, pg_temp as $$
declare
  first_attempt timestamptz;
begin
  if not exists (select from history as h where h.sequence_offset > 0) then
    return 0;
  end if;
  select min(a.started_at) filter (where a.sent) into first_attempt
  from attempt as a where a.partition = $1 and a.delivery = $2;
  return (select coalesce(max(h.sequence_offset), 0) from history as h
          where h.decided_at <= coalesce(first_attempt, otherwise));
end $$;
