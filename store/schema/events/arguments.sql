-- `coalesce` reduces a domain to its base type.
create or replace function postrider.payload_bytes(payload anyelement)
returns bytea
language plpgsql stable as $$
declare
  given regtype := pg_typeof(coalesce(payload, null));
begin
  if given = 'bytea'::regtype then
    return payload;
  elsif given <> all ('{text,varchar,bpchar,json,jsonb}'::regtype[]) then
    perform refuse('payload', format('has type %s', given),
                   'pass text, bytea, json or jsonb; to_jsonb converts a row');
  end if;
  return convert_to(payload::text, 'UTF8');
end $$;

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

-- Other types are rejected because their text can depend on session settings,
-- which would defeat deduplication. `coalesce` reduces a domain to its base type.
create or replace function postrider.key_text(key anyelement) returns text
language plpgsql stable as $$
begin
  if pg_typeof(coalesce(key, null)) <> all (
       '{int2,int4,int8,numeric,uuid,text,varchar}'::regtype[]) then
    perform refuse('key', format('has type %s', pg_typeof(key)),
                   'pass text, an integer or a uuid');
  end if;
  return key::text;
end $$;

-- The same elements with subscripts that start at 1.
create or replace function postrider.one_based(field text, given anyarray)
returns anyarray
language plpgsql immutable strict as $$
begin
  if array_ndims(given) > 1 then
    perform refuse(field, format('has %s dimensions', array_ndims(given)),
                   'pass one element per event, and a JSON array as a string');
  elsif array_lower(given, 1) <> 1 then
    return given[:];
  end if;
  return given;
end $$;

-- Lets one publish_many overload take ids and headers of several types. The
-- casts affect only our own type. They belong to no schema, so a dump made with
-- `pg_dump --schema` lacks them; this creates those that are missing.
create or replace function postrider.create_casts() returns void
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  source regtype;
begin
  foreach source in array
    '{int2[],int4[],int8[],numeric[],uuid[],json[],jsonb[]}'::regtype[]
  loop
    if not exists (select from pg_cast where castsource = source
                   and casttarget = 'argument[]'::regtype) then
      execute format('create cast (%s as argument[]) with inout as implicit',
                     source);
    end if;
  end loop;
end $$;
