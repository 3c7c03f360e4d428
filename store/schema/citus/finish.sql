-- `migrate distribute` runs this last, after functions.sql.
alter table postrider.delivery alter writer set default coalesce(
  nullif(current_setting('postrider.writer', true), '')::xid8,
  pg_current_xact_id());
create or replace trigger note_former_partition
  after update of partition on postrider.endpoint
  for each row when (new.partition <> old.partition)
  execute function postrider.note_former_partition();
