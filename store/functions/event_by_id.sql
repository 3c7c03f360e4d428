create or replace function postrider.event_by_id(id uuid)
returns setof postrider.event
language sql stable rows 1 as $$
  select * from postrider.event as e where e.id = $1
$$;
