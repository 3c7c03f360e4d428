create or replace function postrider.tenant_created() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  if exists (select from audit_log where tenant = new.id)
     or exists (select from endpoint where tenant = new.id)
     or exists (select from event_key where tenant = new.id)
     or exists (select from kept_answer where caller = new.id)
     or exists (select from operation where tenant = new.id)
     -- Events can outlive the audit entries that name their tenant.
     or (select id from event order by id limit 1)
        < uuid_at((select coalesce(min(at), now()) from audit_log)) then
    perform detach_deleted_tenant(new.id, new.created_at);
  end if;
  return null;
end $$;
