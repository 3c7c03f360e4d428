create or replace function postrider.check_name(field text, value text) returns void
language plpgsql immutable as $$
begin
  if value = '' or length(value) > 255 or value ~ '[\x01-\x1f\x7f]' then
    perform refuse(field, 'empty, too long, or contains a control character',
                   'use 1 to 255 characters, or null');
  end if;
end $$;
