create or replace function postrider.check_time(field text, value timestamptz)
returns void
language plpgsql immutable as $$
begin
  if value < '0001-01-01 00:00+00' or value >= '10000-01-01 00:00+00' then
    perform refuse(field, 'out of range',
                   'use a time in the years 1 to 9999, or null');
  end if;
end $$;
