-- The rule of core/names.cpp. It only gets wider, so no row needs checking.
-- One table per migration, or its locks could deadlock with a publisher's.
alter table postrider.tenant
  drop constraint tenant_id_check,
  add constraint tenant_id_check check (
    id ~ '^[A-Za-z0-9_.:-]+$' and length(id) <= 256 and id not in ('.', '..'))
    not valid;
