-- Turns an audit entry about an endpoint into Svix's operational event. Every
-- way of changing an endpoint writes such an entry in its own transaction.
create or replace function postrider.tell_svix_change() returns trigger
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  type text := case when new.action in ('endpoint.created', 'endpoint.deleted')
                    then new.action else 'endpoint.updated' end;
  bits varbit := '';
  named uuid;
  changed bigint;
begin
  if not wants_svix_event(type) then
    return null;
  end if;
  -- Reverses endpoint_public_id.
  for i in 4 .. 29 loop
    bits := bits || (strpos('0123456789abcdefghjkmnpqrstvwxyz',
                            substr(new.object, i, 1)) - 1)::bit(5);
  end loop;
  named := encode(int8send(substring(bits, 3, 64)::bit(64)::int8)
                  || int8send(substring(bits, 67, 64)::bit(64)::int8), 'hex');
  select e.id into changed from endpoint as e where e.public_id = named;
  perform tell_svix(type, changed, '{}');
  return null;
end $$;
