-- Lets one publish_many overload take ids and headers of several types. The
-- casts affect only our own type. They belong to no schema, so a dump made with
-- `pg_dump --schema` lacks them; this creates those that are missing.
create or replace function postrider.create_casts() returns void
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  source regtype;
begin
  foreach source in array
    '{int2[],int4[],int8[],numeric[],uuid[],json[],jsonb[]}'::regtype[]
  loop
    if not exists (select from pg_cast where castsource = source
                   and casttarget = 'argument[]'::regtype) then
      execute format('create cast (%s as argument[]) with inout as implicit',
                     source);
    end if;
  end loop;
end $$;
