create index endpoint_accepted on postrider.endpoint
  using gist (accepted_statuses) where accepted_statuses is not null;
