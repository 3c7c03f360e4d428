-- Whether `auth` was given as user:password@ in the URL.
alter table postrider.endpoint
  add column auth_from_url boolean not null default false;
