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
