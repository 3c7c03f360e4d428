-- Copies to `uncounted_outcome` the outcomes that no node has counted.
create trigger queue_uncounted_outcome after insert on postrider.attempt
  for each row when (new.node is null and new.final and not new.sent)
  execute function postrider.queue_uncounted_outcome();

-- `index_attempts` reads a day once it has been over for 24 hours.
create trigger note_late_attempt
  after insert or update of outcome, final, status, error, reason
  on postrider.attempt
  for each row when (new.at < clock_timestamp() - interval '12 h')
  execute function postrider.note_late_attempt();
create trigger note_late_attempt after insert on postrider.success
  for each row when (new.at < clock_timestamp() - interval '12 h')
  execute function postrider.note_late_attempt('pack');
