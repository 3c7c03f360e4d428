-- A heartbeat of an older node is an `insert … on conflict`, which always fires it.
create trigger show_node_leases before insert on postrider.node
  for each row when (new.migrations < 150)
  execute function postrider.show_node_leases();
