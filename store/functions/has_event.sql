-- Whether the event exists, and no other event's delivery has that id. A replay
-- or a scheduled delivery draws its id long after its event was committed.
create or replace function postrider.has_event(event uuid, delivery bigint)
returns boolean
language plpgsql stable set search_path = postrider, pg_temp as $$
begin
  return exists (select from event as v where v.id = $1)
    and not exists (select from delivery as d
                    where d.partition = any(array(select p.id from partition as p))
                      and d.id = $2 and d.event <> $1);
end $$;
