-- Older nodes leave these kinds alone (see 0034). In a `bulk_replay`, `type` may
-- be a comma-separated list, and `any` means every delivery that has ended.
alter table postrider.operation
  drop constraint operation_kind_check,
  add constraint operation_kind_check
    check (kind in ('replay', 'retry', 'bulk_replay', 'erase')),
  -- Of the last attempt: 200 for 2xx and so on, 0 for no response.
  add column status_class smallint;

-- What Svix clients store beside Postrider's own fields.
alter table postrider.event_type
  add column archived boolean not null default false,
  add column svix_fields json;
alter table postrider.endpoint add column metadata jsonb;
alter table postrider.tenant add column metadata jsonb;
