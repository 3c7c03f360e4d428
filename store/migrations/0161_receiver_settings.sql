alter table postrider.endpoint
  add column success_statuses text,
  add column retry_any_error boolean not null default false,
  add column ca_certificate text,
  add column accepted_statuses int4multirange;

-- An older node would dead-letter what `success_statuses` accepts, and would not
-- trust `ca_certificate`.
insert into postrider.feature values ('receiver_settings', 161, false);

drop trigger endpoint_weigh on postrider.endpoint;
create trigger endpoint_weigh
  before insert or update of url, description, headers, auth, certificate,
                             target, template, ca_certificate
  on postrider.endpoint
  for each row execute function postrider.endpoint_weigh();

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

create or replace function postrider.endpoint_stamp() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
declare
  recompiled postrider.endpoint;
begin
  -- Its deliveries may be deferred, and later ones must not pass them.
  if new.filter_cost is null
     and (old.filter_cost is not null
          or old.group_id is not null and new.group_id is null) then
    new.filter_cost := '{}';
  end if;
  -- Its history still has successes with these statuses.
  if old.accepted_statuses is not null then
    new.accepted_statuses :=
      old.accepted_statuses + coalesce(new.accepted_statuses, '{}');
  end if;
  -- Compiling the same filter again is no change to the endpoint. `*=` compares
  -- the rows' bytes, since jsonpath has no equality operator.
  if tg_op = 'UPDATE' and new.filter_cost <> old.filter_cost then
    recompiled := old;
    recompiled.filter_predicate := new.filter_predicate;
    recompiled.filter_cost := new.filter_cost;
    if new *= recompiled then
      return new;
    end if;
  end if;
  -- Held until the writer commits: versions become visible in their order.
  perform pg_advisory_xact_lock(7305452001);
  if tg_op = 'INSERT' then
    new.typed_extensions := postrider.older_node('integrations') is null;
  end if;
  if tg_op = 'INSERT' or new *<> old then
    new.updated_at := now();
  end if;
  new.version := nextval('postrider.endpoint_version');
  return new;
end $$;

revoke execute on all functions in schema postrider from public;
