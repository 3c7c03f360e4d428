-- The stream of an event at an endpoint whose ordering_key is `source`. Events
-- without the key share stream 0. No payload can make this fail.
create or replace function postrider.stream_of(
  source text, ordering_key text, headers jsonb, payload bytea) returns bigint
language plpgsql immutable as $$
declare
  key text;
  path text[];
  body text;
begin
  if source = 'event' then
    key := ordering_key;
  elsif starts_with(source, 'header:') and jsonb_typeof(headers) = 'array' then
    select h ->> 'value' into key from jsonb_array_elements(headers) as h
    where lower(h ->> 'name') = lower(substr(source, 8)) limit 1;
  elsif starts_with(source, 'json:/') then
    path := array(
      select replace(replace(step, '~1', '/'), '~0', '~')
      from regexp_split_to_table(substr(source, 7), '/') as step);
    begin
      body := ltrim(convert_from(payload, 'UTF8'), convert_from('\xefbbbf', 'UTF8'));
      key := body::json #>> path;
    exception when others then
      begin
        -- PostgreSQL rejects \u0000 and lone surrogates anywhere in the text.
        key := regexp_replace(body, '\\u(0000|d[89a-f][0-9a-f]{2})', '\\ufffd',
                              'gi')::json #>> path;
      exception when others then
        key := null;
      end;
    end;
  end if;
  return coalesce(hashtextextended(nullif(key, ''), 0), 0);
end $$;
