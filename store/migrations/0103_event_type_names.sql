-- The rule of core/names.cpp. It only gets wider, so no row needs checking.
-- One table per migration, or its locks could deadlock with a publisher's.
alter table postrider.event_type
  drop constraint event_type_name_check,
  add constraint event_type_name_check check (
    length(name) <= 255 and name !~ '[^A-Za-z0-9_./:-]'
    and '.' || name || '.' not like '%..%') not valid;
