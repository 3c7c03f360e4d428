create index endpoint_draining on postrider.endpoint (draining_since)
  where draining_since is not null and deleted_at is null;
