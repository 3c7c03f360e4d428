-- The name of a running node whose release predates scheduling, or null. It
-- would send another webhook-id, and drop payloads that are not due yet.
create or replace function postrider.node_without_scheduling() returns text
language sql stable as $$
  select postrider.older_node('scheduling')
$$;
