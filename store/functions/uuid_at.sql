create or replace function postrider.uuid_at(moment timestamptz) returns uuid
language sql immutable strict parallel safe as $$
  select (lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
               12, '0') || repeat('0', 20))::uuid
$$;
