create index tenant_payload_lifetime on postrider.tenant (id)
  where payload_lifetime is not null;
