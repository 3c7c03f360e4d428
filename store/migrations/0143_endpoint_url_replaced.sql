create index endpoint_url_replaced on postrider.endpoint_url (replaced_at)
  where replaced_at is not null;
