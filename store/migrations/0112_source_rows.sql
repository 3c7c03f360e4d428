-- The published rows of sources with mark_when = "delivered" that are not
-- marked yet, and what was last written to each.
create table postrider.source_row (
  event          uuid not null,
  source         text collate "C" not null
                 references postrider.source on delete cascade,
  row_id         text not null,
  failed         boolean not null default false,
  -- Failed attempts: all of them, and those before the row's last reset.
  failures       int not null default 0,
  reset_failures int not null default 0,
  primary key (event, source)
) with (autovacuum_vacuum_scale_factor = 0.02,
        autovacuum_vacuum_threshold = 10000);
