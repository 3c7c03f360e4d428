create index endpoint_deleted on postrider.endpoint (deleted_at)
  where deleted_at is not null;
create index endpoint_live on postrider.endpoint (id) where deleted_at is null;
