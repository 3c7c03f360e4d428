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

-- The API (`fingerprint_of`) and SQL (`fingerprint`) hash an event differently,
-- and stored keys have either form. True if `stored` and `given` are both forms
-- of this content. A null `given` is the SQL form.
create or replace function postrider.same_content(
  stored bytea, given bytea, type text, kind text, content_type text,
  ordering_key text, headers jsonb, payload bytea) returns boolean
language plpgsql stable set search_path = postrider, pg_temp as $$
declare
  parts bytea[] := array[
    convert_to(type, 'UTF8'), convert_to(coalesce(kind, 'event'), 'UTF8'), payload,
    convert_to(coalesce(content_type, 'application/json'), 'UTF8'),
    convert_to(coalesce(ordering_key, ''), 'UTF8')];
  forms bytea[];
begin
  parts := parts || array(
    select convert_to(part, 'UTF8')
    from jsonb_array_elements(headers) as h,
         lower(h ->> 'name' collate "C") as name,
         unnest(array[name, h ->> 'value']) with ordinality as p(part, place)
    order by name collate "C", place);
  forms := array[
    -- `checked_headers` lists them in the order of a jsonb object's keys.
    fingerprint(type, kind, content_type, ordering_key,
                (select jsonb_agg(h order by length(h ->> 'name'),
                                             h ->> 'name' collate "C")
                 from jsonb_array_elements(headers) as h), payload),
    (select sha256(string_agg(convert_to(length(part) || ':', 'UTF8') || part, ''
                              order by place))
     from unnest(parts) with ordinality as p(part, place))];
  return stored = any (forms) and coalesce(given, forms[1]) = any (forms);
end $$;

-- Equal as bytes or as JSON, since a jsonb column reformats what it stores.
create or replace function postrider.same_payload(a bytea, b bytea)
returns boolean language plpgsql stable as $$
begin
  if a = b then
    return true;
  end if;
  return convert_from(a, 'UTF8')::jsonb = convert_from(b, 'UTF8')::jsonb;
exception when data_exception or program_limit_exceeded then
  return false;
end $$;

create or replace function postrider.run_again() returns text
language plpgsql as $$
begin
  raise 'an idempotency key was modified concurrently: retry the transaction'
    using errcode = 'serialization_failure';
end $$;
