-- The rule of core/names.cpp. It only gets wider, so no row needs checking.
-- One table per migration, or its locks could deadlock with a publisher's.
alter table postrider.endpoint
  drop constraint endpoint_uid_check,
  add constraint endpoint_uid_check check (
    uid ~ '^[A-Za-z0-9_.:-]+$' and length(uid) <= 256 and uid not in ('.', '..'))
    not valid;
