create index tenant_monthly_events on postrider.tenant (id)
  where monthly_events is not null;
