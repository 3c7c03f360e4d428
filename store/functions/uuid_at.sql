-- The lowest event id of a moment, which is clamped to the years 1970 to 9999.
create or replace function postrider.uuid_at(moment timestamptz) returns uuid
language sql immutable strict parallel safe as $$
  select (lpad(to_hex(greatest(postrider.epoch_ms(moment), 0)), 12, '0')
          || repeat('0', 20))::uuid
$$;
