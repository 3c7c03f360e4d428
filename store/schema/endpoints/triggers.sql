-- Gives every change a new version.
create trigger endpoint_stamp before insert or update on postrider.endpoint
  for each row execute function postrider.endpoint_stamp();

-- Sets `settings_size`. Its name sorts after `endpoint_stamp`, which would take
-- the first size for a change.
create trigger endpoint_weigh
  before insert or update of url, description, headers, auth, certificate,
                             target, template, ca_certificate
  on postrider.endpoint
  for each row execute function postrider.endpoint_weigh();

-- These write `endpoint_url`.
create trigger endpoint_url_first after insert on postrider.endpoint
  for each row execute function postrider.endpoint_url_note();
create trigger endpoint_url_next after update on postrider.endpoint
  for each row when (old.url is distinct from new.url)
  execute function postrider.endpoint_url_note();

-- A deleted endpoint keeps its row, so no foreign key can do these.
create trigger forget_health_changes
  after update of deleted_at on postrider.endpoint
  for each row when (new.deleted_at is not null)
  execute function postrider.forget_health_changes();
create trigger forget_problem after update of deleted_at on postrider.endpoint
  for each row when (new.deleted_at is not null)
  execute function postrider.forget_problem();

-- Writes `retired_scope`.
create trigger retire_scope
  after update of group_id, deleted_at on postrider.endpoint
  for each row when (old.deleted_at is null
                     and (new.deleted_at is not null
                          or new.group_id is distinct from old.group_id))
  execute function postrider.retire_scope();

-- Gives the endpoint a new version, so that nodes reload its health.
create trigger endpoint_health_note
  after insert or update on postrider.endpoint_health
  for each row execute function postrider.endpoint_health_note();

-- Writes `health_change`.
create trigger record_health_change
  after insert or update on postrider.endpoint_health
  for each row execute function postrider.record_health_change();
