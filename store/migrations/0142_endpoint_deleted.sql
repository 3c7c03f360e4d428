create index endpoint_deleted on postrider.endpoint (deleted_at)
  where deleted_at is not null;
