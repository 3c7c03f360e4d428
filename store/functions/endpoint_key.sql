-- The key of the tenant's endpoint with this `ep_…` id, or else this uid. Null if
-- there is none, or it takes no more events.
create or replace function postrider.endpoint_key(tenant text, name text)
returns bigint
language plpgsql stable as $$
declare
  bits varbit := '';
  wanted uuid;
  key bigint;
begin
  if length(name) = 29 and name ~* '^ep_[0-7][0-9a-hjkmnp-tv-z]+$' then
    for i in 4 .. 29 loop
      bits := bits || (strpos('0123456789abcdefghjkmnpqrstvwxyz',
                              lower(substr(name, i, 1))) - 1)::bit(5);
    end loop;
    wanted := encode(int8send(substring(bits, 3, 64)::bigint)
                     || int8send(substring(bits, 67, 64)::bigint), 'hex');
    select e.id into key
    from (select * from postrider.endpoint where public_id = wanted offset 0) as e
    where e.tenant = $1 and e.deleted_at is null and e.draining_since is null;
  end if;
  if key is null then
    select e.id into key from postrider.endpoint as e
    where e.tenant = $1 and e.uid = $2
      and e.deleted_at is null and e.draining_since is null;
  end if;
  return key;
end $$;
