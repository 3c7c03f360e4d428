-- A tenant inherits nothing from a deleted tenant that had the same id. A
-- trigger sees to it, so that this holds however the tenant is created.
create table postrider.tenant_reuse (
  tenant      text collate "C" primary key,
  -- Events below this id belong to a deleted tenant.
  first_event uuid,
  -- Until then, nodes may have the deleted tenant's keys or limits in memory.
  cached_until timestamptz
);

create or replace function postrider.detach_deleted_tenant(
  reused text, created timestamptz) returns void
language plpgsql set search_path = postrider, pg_temp as $$
declare
  -- Not a valid id, so no tenant or API key can ever have it.
  former constant text := reused || '~deleted';
begin
  -- Events have no index by tenant, so queries tell them apart by id.
  insert into tenant_reuse (tenant, first_event)
  values (reused, uuid_at(created))
  on conflict (tenant) do update set first_event = excluded.first_event;
  delete from event_key where tenant = reused and created_at < created;
  delete from kept_answer where caller = reused and began_at < created;
  -- Waits for nodes that are storing the old endpoints' statistics under this id.
  if exists (select from endpoint where tenant = reused) then
    perform pg_advisory_xact_lock(7305452022);
  end if;
  delete from tally where tenant = reused and at < created
    and not exists (select from endpoint as e
                    where e.id = tally.endpoint and e.created_at >= created);
  update operation
  set tenant = former, ended_at = coalesce(ended_at, now()),
      state = case state when 'running' then 'cancelled' else state end
  where tenant = reused and created_at < created;
  -- Deliveries, attempts and dead letters follow their endpoint.
  update endpoint set tenant = former
  where tenant = reused and deleted_at is not null and created_at < created;
end $$;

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

revoke execute on function postrider.detach_deleted_tenant,
  postrider.tenant_created from public;

-- Its lock does not block publishing, which only reads this table.
create trigger tenant_created after insert on postrider.tenant
for each row execute function postrider.tenant_created();
