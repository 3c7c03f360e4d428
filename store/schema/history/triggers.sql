-- Copies to `uncounted_outcome` the outcomes that no node has counted.
create trigger queue_uncounted_outcome after insert on postrider.attempt
  for each row when (new.node is null and new.final and not new.sent)
  execute function postrider.queue_uncounted_outcome();
