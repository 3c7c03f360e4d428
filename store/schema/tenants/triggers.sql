-- Keeps a new tenant from inheriting the data of a deleted one with its id.
create trigger tenant_created after insert on postrider.tenant
  for each row execute function postrider.tenant_created();

-- These keep one tenant's id from being another's Svix uid.
create trigger check_uid after insert on postrider.tenant
  for each row execute function postrider.check_application_uid('tenant');
create trigger check_uid after insert or update on postrider.application_uid
  for each row execute function postrider.check_application_uid('uid');

-- Advances `api_key_generation`.
create trigger api_key_changed
  after insert or update or delete or truncate on postrider.api_key
  for each statement execute function postrider.api_key_changed();

-- Publishes Svix's operational event for a change to an endpoint.
create trigger tell_svix_change after insert on postrider.audit_log
  for each row when (new.action in (
    'endpoint.created', 'endpoint.changed', 'endpoint.deleted',
    'endpoint.secret_rotated', 'endpoint.enabled', 'endpoint.disabled'))
  execute function postrider.tell_svix_change();

-- Applies a lifetime that may be shorter to the payloads that are already stored.
create trigger lifetime_set after insert on postrider.tenant
  for each row when (new.payload_lifetime is not null)
  execute function postrider.tenant_lifetime_changed();
create trigger lifetime_changed after update of payload_lifetime on postrider.tenant
  for each row when (new.payload_lifetime is distinct from old.payload_lifetime
                     and (new.payload_lifetime > old.payload_lifetime) is not true)
  execute function postrider.tenant_lifetime_changed();
