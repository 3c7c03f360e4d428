create or replace function postrider.tenant_created() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
declare
  has_keys boolean := exists (select 1 from event_key where tenant = new.id);
  first_event uuid := (select id from event order by id limit 1);
begin
  if exists (select from audit_log where tenant = new.id)
     or exists (select from endpoint where tenant = new.id)
     or has_keys
     or exists (select from kept_answer where caller = new.id)
     or exists (select from operation where tenant = new.id)
     -- Events can outlive the audit entries that name their tenant.
     or first_event
        < uuid_at((select coalesce(min(at), now()) from audit_log)) then
    perform detach_deleted_tenant(new.id, new.created_at);
  end if;
  return null;
end $$;
