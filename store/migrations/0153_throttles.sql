-- A tenant that a node is slowing because it is over its share of a resource.
-- The node writes only when that starts or ends. The rows of a node that is gone
-- are ignored, and deleted when another first writes its own.
create table postrider.throttle (
  node     uuid not null,
  tenant   text collate "C" not null,
  -- core/limits/throttle_board.hpp lists the names.
  resource text collate "C" not null,
  since    timestamptz not null,
  primary key (node, tenant, resource)
) with (autovacuum_vacuum_scale_factor = 0,
        autovacuum_vacuum_threshold = 200);
