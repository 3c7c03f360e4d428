-- Why endpoints' deliveries wait, as last sampled by the node that sends them,
-- so that any node can answer GET /v1/endpoints/{id}/health. The two arrays
-- run in parallel; core/limits/bottleneck.hpp lists the causes.
create table postrider.node_bottleneck (
  node       uuid primary key,
  sampled_at timestamptz not null,
  endpoints  bigint[] not null,
  causes     text[] not null
) with (fillfactor = 20, autovacuum_vacuum_scale_factor = 0,
        autovacuum_vacuum_threshold = 200);
