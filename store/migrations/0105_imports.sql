-- What an imported endpoint was called at its origin: its id there, or else
-- `url ` and a digest. The row outlasts the endpoint's deletion, so that a
-- repeated import does not bring it back.
create table postrider.imported_endpoint (
  tenant   text collate "C" not null,
  key      text collate "C" not null,
  endpoint bigint not null unique
           references postrider.endpoint on delete cascade,
  primary key (key, tenant));

-- The id that Svix gave to an imported application.
create table postrider.imported_application (
  id     text collate "C" primary key,
  tenant text collate "C" not null unique
         references postrider.tenant on delete cascade);

-- An older node would not find anything by its Svix id.
insert into postrider.feature values ('svix_ids', 105, true);
