-- With `postrider.notify = on`, a producer's commit wakes the nodes before
-- their next poll. It is optional because NOTIFY takes a server-wide lock at
-- commit.
create trigger ring after insert on postrider.event
  for each statement when (current_setting('postrider.notify', true) = 'on')
  execute function postrider.ring();

-- These advance `event_type_generation`.
create trigger event_type_stamp
  before insert or update or delete on postrider.event_type
  for each row execute function postrider.event_type_stamp();
create trigger event_type_truncated before truncate on postrider.event_type
  for each statement execute function postrider.event_type_stamp();
