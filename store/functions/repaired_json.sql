-- Parses JSON that `jsonb` rejects, or returns `{}`. It drops a byte order mark,
-- replaces \u0000 and unpaired surrogates with U+FFFD, and clamps exponents.
create or replace function postrider.repaired_json(payload bytea) returns jsonb
language plpgsql immutable
set standard_conforming_strings = on as $$
declare
  body text collate "C";
begin
  if substr(payload, 1, 3) = '\xefbbbf' then
    payload := substr(payload, 4);
  end if;
  -- After this, every backslash starts an escape. \U marks surrogate pairs.
  body := replace(convert_from(payload, 'UTF8'), '\\', '\u005c');
  body := regexp_replace(body, '\\u([dD][89abAB]..)\\u([dD][c-fC-F]..)',
                         '\\U\1\\U\2', 'g');
  body := regexp_replace(body, '\\u(?:0000|[dD][89a-fA-F]..)', '\\ufffd', 'g');
  body := replace(body, '\U', '\u');
  begin
    return body::jsonb;
  exception when numeric_value_out_of_range then
    return regexp_replace(body, '([0-9][eE][+-]?)[0-9]{5,}(\s*(?:[],}]|$))',
                          '\19999\2', 'g')::jsonb;
  end;
exception when others then
  return '{}';
end $$;
