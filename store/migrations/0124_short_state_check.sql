-- The same rule in half the terms: PostgreSQL parses a check constraint again for
-- every statement that writes the table.
alter table postrider.delivery drop constraint delivery_state_check;
alter table postrider.delivery add constraint delivery_state_check check (
  state = case when due_at is null then 'queued'
               when due_at < 'infinity' then 'retrying' else 'held' end) not valid;
