alter table postrider.endpoint
  add column success_statuses text,
  add column retry_any_error boolean not null default false,
  add column ca_certificate text;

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

revoke execute on all functions in schema postrider from public;
