create or replace function postrider.queue_uncounted_outcome() returns trigger
language plpgsql as $$
begin
  insert into postrider.uncounted_outcome
    (at, endpoint, event, number, outcome, reason)
  values (new.at, new.endpoint, new.event, new.number, new.outcome, new.reason);
  return null;
end $$;
