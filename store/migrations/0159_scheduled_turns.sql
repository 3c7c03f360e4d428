create index scheduled_delivery_turns
  on postrider.scheduled_delivery (owner, due_at, id) where tenant is null;
