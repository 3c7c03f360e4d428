create or replace function postrider.forget_problem() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  delete from problem where endpoint = new.id;
  return null;
end $$;
