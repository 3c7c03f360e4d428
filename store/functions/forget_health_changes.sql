-- A deleted endpoint keeps its row, so the foreign key does not do this.
create or replace function postrider.forget_health_changes() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  delete from health_change where endpoint = new.id;
  return null;
end $$;
