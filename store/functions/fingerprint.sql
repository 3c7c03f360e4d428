create or replace function postrider.fingerprint(
  type text, kind text, content_type text, ordering_key text, headers jsonb,
  payload bytea) returns bytea
language sql immutable parallel safe as $$
  select sha256(
    convert_to(jsonb_build_array(type, coalesce(kind, 'event'),
                                 coalesce(content_type, 'application/json'),
                                 ordering_key, headers)::text, 'UTF8')
    || payload)
$$;
