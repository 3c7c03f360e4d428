alter table postrider.endpoint add column settings_size int;

create or replace function postrider.settings_size_of(e postrider.endpoint)
returns int
language plpgsql stable set search_path = postrider, pg_temp as $$
begin
  return octet_length(concat(e.url, e.description, e.headers, e.auth,
                             e.certificate, e.target, e.template))
    + 128 * coalesce(length(e.template)
                     - length(translate(e.template, ',.[{', '')), 0)
    + (select coalesce(sum(octet_length(s.sealed)
                           * case s.kind when 'certificate' then 1 else 3 end),
                       0)
       from endpoint_secret as s
       where s.endpoint = e.id and s.kind not in ('v1', 'text', 'v1a'));
end $$;

create or replace function postrider.endpoint_weigh() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  new.settings_size := settings_size_of(new);
  return new;
end $$;

-- Sets `settings_size`. Its name sorts after `endpoint_stamp`, which would take
-- the first size for a change.
create trigger endpoint_weigh
  before insert or update of url, description, headers, auth, certificate,
                             target, template
  on postrider.endpoint
  for each row execute function postrider.endpoint_weigh();

revoke execute on all functions in schema postrider from public;
