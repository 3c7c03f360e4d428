-- The `dlv_…` id of core/public_id.cpp. The view delivery_status repeats this
-- expression, because its readers may not execute our functions.
create or replace function postrider.delivery_public_id(
  delivery bigint, partition int, event uuid) returns text
language sql immutable strict parallel safe as $$
  select 'dlv_' || string_agg(
           substr('0123456789abcdefghjkmnpqrstvwxyz',
                  substring(bits, i, 5)::int + 1, 1), '' order by i)
  from bitcat(b'00' || delivery::bit(48) || partition::bit(16),
              ('x' || right(replace(event::text, '-', ''), 16))::bit(64)) as bits,
       generate_series(1, 126, 5) as i
$$;
