create index scheduled_delivery_deferred
  on postrider.scheduled_delivery (tenant, due_at, id) where tenant is not null;
