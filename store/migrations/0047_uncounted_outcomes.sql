-- A node counts the outcomes that it records, and writes its name into their
-- attempts. Deliveries that end elsewhere (in the API, in maintenance or in a
-- producer's transaction) wait here until some node counts them. Appending
-- keeps those transactions from contending for the rows of `tally`.
create table postrider.uncounted_outcome (
  id       bigint generated always as identity primary key,
  at       timestamptz not null,
  endpoint bigint not null,
  event    uuid not null,
  number   smallint not null,
  outcome  text not null,
  reason   text
);

create or replace function postrider.queue_uncounted_outcome() returns trigger
language plpgsql as $$
begin
  insert into postrider.uncounted_outcome
    (at, endpoint, event, number, outcome, reason)
  values (new.at, new.endpoint, new.event, new.number, new.outcome, new.reason);
  return null;
end $$;

revoke execute on all functions in schema postrider from public;

create trigger queue_uncounted_outcome after insert on postrider.attempt
  for each row when (new.node is null and new.final and not new.sent)
  execute function postrider.queue_uncounted_outcome();
