-- The patterns that match a type. If a source has converted it, `type` may be
-- followed by a space and the original name, whose patterns are included.
create or replace function postrider.patterns_of(type text) returns text[]
language plpgsql immutable strict parallel safe as $$
declare
  patterns text[] := string_to_array(type, ' ');
  segment text;
  prefix text := '';
begin
  foreach segment in array string_to_array(
      replace(replace(replace(type, '.', e'.\n'), '/', e'/\n'), ':', e':\n'),
      e'\n') loop
    patterns := array_append(patterns, prefix || '*');
    prefix := split_part(prefix || segment, ' ', -1);
  end loop;
  return patterns;
end $$;

-- The endpoints that subscribe to a type, before their filters are applied.
create or replace function postrider.routes_of(tenant text, type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language sql stable rows 1 as $$
  select wanted.endpoint, e.partition, -- already sorted, unlike `e.id`
         -- Null if the key is in a header or the payload.
         case e.ordering_key when 'event' then true when 'endpoint' then false end,
         e.max_age, coalesce(h.intake, 'queued'), e.filter_predicate
  -- Distinct, since an endpoint that matches by several patterns is one.
  from (select distinct s.endpoint
        from (select unnest(postrider.patterns_of($2))) as asked(pattern)
        cross join lateral (
          select s.endpoint from postrider.subscription as s
          where s.tenant = $1 and s.pattern = asked.pattern offset 0) as s
       ) as wanted
  cross join lateral (
    select e.partition, e.ordering_key, e.max_age, e.filter_predicate,
           e.deleted_at, e.draining_since
    from postrider.endpoint as e
    where e.id = wanted.endpoint offset 0) as e
  left join lateral (
    select h.intake from postrider.endpoint_health as h
    where h.endpoint = wanted.endpoint offset 0) as h on true
  where e.deleted_at is null and e.draining_since is null
$$;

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

create or replace function postrider.cancel_reason(endpoint bigint) returns text
language sql stable
set search_path = postrider, pg_temp as $$
  select case when h.state = 'suspended' then 'shed'
              else 'endpoint_disabled' end
  from endpoint_health as h where h.endpoint = $1
$$;
