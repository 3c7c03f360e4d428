create index scheduled_delivery_ready
  on postrider.scheduled_delivery (due_at, id) where tenant is null;
