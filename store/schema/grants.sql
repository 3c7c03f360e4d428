-- Nodes connect as the owner of the schema. The only other role is
-- `postrider_producer` (nologin), which an operator grants to applications. It
-- can publish, and has no privilege on any table or view.
--
-- A role belongs to the whole cluster, so it is not created here. A migration
-- creates it, and store/migrate/grants.cpp repairs it and these privileges
-- after a restore.

revoke execute on all routines in schema postrider from public;

grant usage on schema postrider to postrider_producer;

-- Every overload of the publishing functions.
do $$
declare
  overload regprocedure;
begin
  for overload in
    select oid from pg_proc
    where pronamespace = 'postrider'::regnamespace
      and proname in ('publish', 'publish_batch', 'publish_many', 'publish_to')
  loop
    execute format('grant execute on function %s to postrider_producer',
                   overload);
  end loop;
end $$;
