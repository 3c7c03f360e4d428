-- Tenants that took the id of a deleted tenant before `tenant_created` existed.
do $$ begin
  perform postrider.detach_deleted_tenant(t.id, t.created_at)
  from postrider.tenant as t
  where t.id in (select tenant from postrider.audit_log
                 where action = 'tenant.deleted')
     or exists (select from postrider.endpoint as e
                where e.tenant = t.id and e.deleted_at < t.created_at);
end $$;
