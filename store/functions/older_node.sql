-- One of `older_nodes`, or null if the feature can be used. Also works on a Citus
-- worker. Write `(select postrider.older_node('…'))` to ask once per statement.
create or replace function postrider.older_node(feature text) returns text
language plpgsql stable as $$
begin
  /*citus:
  if not citus_is_coordinator() then
    return (select o.names[1]
            from postrider.coordinator, postrider.older_nodes($1) as o(names));
  end if; */
  return (postrider.older_nodes($1))[1];
end $$;
