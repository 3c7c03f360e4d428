create index endpoint_group on postrider.endpoint (group_id)
  where group_id is not null and deleted_at is null;
