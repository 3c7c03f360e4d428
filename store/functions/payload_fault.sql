create or replace function postrider.payload_fault(
  rules jsonb, payload bytea, content_type text) returns text[]
language plpgsql immutable as $$
begin
  if content_type !~* '^application/([^ ;]+\+)?json *(;|$)' then
    return array['', '', 'must be JSON: the type has a schema'];
  end if;
  return schema_fault(rules, convert_from(payload, 'UTF8')::jsonb);
exception
  when untranslatable_character or invalid_text_representation
       or character_not_in_repertoire or numeric_value_out_of_range then
    return array['', '', 'must not contain \u0000, unpaired surrogates or '
                         'out-of-range numbers'];
  when program_limit_exceeded then
    return array['', '', sqlerrm];
end $$;
