-- Gives every change a new version, and empties a deleted source.
create trigger changed before insert or update on postrider.webhook_source
  for each row execute function postrider.webhook_source_changed();
