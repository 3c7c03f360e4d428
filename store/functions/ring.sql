create or replace function postrider.ring() returns trigger
language plpgsql as $$
begin
  -- As one for each transaction, however many statements do it.
  notify postrider;
  return null;
end $$;
