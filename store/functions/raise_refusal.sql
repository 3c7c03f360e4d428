create or replace function postrider.raise_refusal(
  label text, status text, tenant text, type text, key text, receivers int)
returns void
language plpgsql immutable as $$
begin
  case status
  when 'unknown_tenant' then
    raise 'postrider: %tenant: there is no tenant %', label,
          quote_literal(left(tenant, 128))
      using errcode = 'foreign_key_violation',
            hint = 'create it first: PUT /v1/tenants/{id}, or ensure_tenant';
  when 'key_conflict' then
    raise 'postrider: %key: % was used for another event', label,
          quote_literal(key)
      using errcode = 'unique_violation',
            hint = 'a retry must have the same type, kind, payload, content '
                   'type, ordering key and headers; use a new key for a new '
                   'event';
  when 'not_one_receiver' then
    raise 'postrider: %kind: the command % has % receivers', label, type,
          receivers
      using errcode = 'check_violation',
            hint = 'a command must match exactly one endpoint: check the '
                   'subscriptions, or publish an event';
  end case;
end $$;
