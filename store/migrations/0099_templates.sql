-- `template` is JSON text, so that field order and digits are kept. Credentials in
-- its headers are masked; the secret of kind 'template' has their values.
alter table postrider.endpoint
  add column method text not null default 'POST',
  add column template text,
  add constraint endpoint_method_check
    check (method in ('POST', 'PUT', 'PATCH')) not valid;

alter table postrider.endpoint_secret
  drop constraint endpoint_secret_kind_check,
  add constraint endpoint_secret_kind_check check (kind in
    ('v1', 'text', 'v1a', 'auth', 'headers', 'certificate', 'template')) not valid;

-- Older nodes would POST the raw payload.
insert into postrider.feature values ('templates', 99, false);
