-- Stable like the functions that it calls: otherwise it would not be inlined,
-- but parsed and planned in every transaction.
create or replace function postrider.fingerprint(
  type text, kind text, content_type text, ordering_key text, headers jsonb,
  payload bytea) returns bytea
language sql stable parallel safe as $$
  select sha256(
    convert_to(jsonb_build_array(type, coalesce(kind, 'event'),
                                 coalesce(content_type, 'application/json'),
                                 ordering_key, headers)::text, 'UTF8')
    || payload)
$$;
