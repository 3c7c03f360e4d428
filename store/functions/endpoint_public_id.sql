-- The `ep_…` id of core/public_id.cpp.
create or replace function postrider.endpoint_public_id(id uuid) returns text
language sql immutable strict parallel safe as $$
  select 'ep_' || string_agg(
           substr('0123456789abcdefghjkmnpqrstvwxyz',
                  substring(bits, i, 5)::int + 1, 1), '' order by i)
  from bitcat(b'00', ('x' || replace(id::text, '-', ''))::bit(128)) as bits,
       generate_series(1, 126, 5) as i
$$;
