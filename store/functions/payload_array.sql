-- Converts an array of payloads, or an untyped array literal. An element of a
-- literal is text unless all of it is in bytea's hex format, which is how
-- drivers write bytes.
create or replace function postrider.payload_array(payloads anyelement)
returns bytea[]
language plpgsql stable
set standard_conforming_strings = on
set array_nulls = on as $$
declare
  given regtype := pg_typeof(coalesce(payloads, null));
  untyped boolean := given = any ('{text,varchar}'::regtype[]);
  texts text[] collate "C";
begin
  if given = 'bytea[]'::regtype then
    return payloads;
  elsif not untyped and given <> all (
          '{text[],varchar[],json[],jsonb[]}'::regtype[]) then
    perform refuse('payloads', format('has type %s', given),
                   'pass an array of text, bytea, json or jsonb');
  end if;
  texts := one_based('payloads', payloads::text[]);
  return array(
    select case when untyped and starts_with(element, '\x')
                     and element ~ '^\\x(?:[0-9A-Fa-f]{2}|[ \t\r\n])*$'
                then element::bytea else convert_to(element, 'UTF8') end
    from unnest(texts) as element);
end $$;
