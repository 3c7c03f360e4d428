-- The `ep_…` id of core/public_id.cpp.
create or replace function postrider.endpoint_public_id(id uuid) returns text
language sql immutable strict parallel safe as $$
  select 'ep_' || string_agg(
           substr('0123456789abcdefghjkmnpqrstvwxyz',
                  substring(bits, i, 5)::int + 1, 1), '' order by i)
  from bitcat(b'00', ('x' || replace(id::text, '-', ''))::bit(128)) as bits,
       generate_series(1, 126, 5) as i
$$;

-- Of up to `most` endpoints that wait for their deletion, those with nothing left
-- to deliver. A transaction that was open at the request may still commit a
-- delivery, and is waited for up to an hour.
create or replace function postrider.drained_endpoints(most int)
returns setof bigint
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set jit = off as $$
declare
  key bigint;
  -- At random, so that endpoints with a long backlog do not crowd out others.
  keys bigint[] := array(
    select e.id from endpoint as e
    where e.draining_since < now() - interval '1 s' and e.deleted_at is null
      and (e.draining_since < now() - interval '1 h'
           or age(e.draining_xid) > (
             select coalesce(max(age(a.backend_xid)), -1)
             from pg_stat_activity as a where a.datname = current_database())
           /*citus: and e.draining_since + interval '1 s'
                        < (select oldest_write_on_workers()) */)
    order by random() limit most);
begin
  -- Deliveries move from the schedule to the queue, so it is read first.
  foreach key in array keys loop
    continue when exists (select from scheduled_delivery where endpoint = key);
    /*citus: perform await_commits(); */
    continue when exists (select from open_deliveries(key, 0, 1));
    return next key;
  end loop;
end $$;

-- About the bytes that an endpoint's settings take in a node's memory. A
-- template compiles to a structure for each value and each step of a path, and
-- a credential is also kept in parts, to redact responses. Nodes keep no filter,
-- and signing keys are few and short.
create or replace function postrider.settings_size_of(e postrider.endpoint)
returns int
language plpgsql stable set search_path = postrider, pg_temp as $$
begin
  return octet_length(concat(e.url, e.description, e.headers, e.auth,
                             e.certificate, e.target, e.template,
                             e.ca_certificate))
    + 128 * coalesce(length(e.template)
                     - length(translate(e.template, ',.[{', '')), 0)
    + (select coalesce(sum(octet_length(s.sealed)
                           * case s.kind when 'certificate' then 1 else 3 end),
                       0)
       from endpoint_secret as s
       where s.endpoint = e.id and s.kind not in ('v1', 'text', 'v1a'));
end $$;
