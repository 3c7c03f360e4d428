-- Nodes poll for the few tenants that have delivery limits of their own.
create index tenant_delivery_limits on postrider.tenant (id)
  where max_in_flight is not null or rate is not null;
