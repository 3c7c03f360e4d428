# The migrations travel inside the binary: one table of names, checksums and
# texts, made again when a file changes.
set(migrations
  migrations/0001_tables.sql
  migrations/0002_partitions.sql
  migrations/0003_ingest.sql
  migrations/0004_publish.sql
  migrations/0005_status.sql
  migrations/0006_header_names.sql
  migrations/0007_attempt_urls.sql
  migrations/0008_default_timeouts.sql
  migrations/0009_lists.sql
  migrations/0010_health.sql
  migrations/0011_intake.sql
  migrations/0012_health_moves.sql
  migrations/0013_held.sql
  migrations/0014_health_lists.sql
  migrations/0015_caution.sql
  migrations/0016_nodes.sql
  migrations/0017_retention.sql
  migrations/0018_bell.sql
  migrations/0019_cheaper_batches.sql
  migrations/0020_handover.sql
  migrations/0021_leaps.sql
  migrations/0022_api_keys.sql
  migrations/0023_receiver_access.sql
  migrations/0024_event_types.sql
  migrations/0025_kept_answers.sql
  migrations/0026_tenants.sql
  migrations/0027_tried.sql
  migrations/0028_audit_log.sql
  migrations/0029_operations.sql
  migrations/0030_withdrawals.sql
  migrations/0031_tallies.sql
  migrations/0032_finding.sql
  migrations/0033_recovery.sql
  migrations/0034_kinds_of_operations.sql
  migrations/0035_daily_bytes.sql
  migrations/0036_receivers.sql
  migrations/0037_retries_by_endpoint.sql
  migrations/0038_probes.sql
  migrations/0039_bottlenecks.sql)
list(TRANSFORM migrations PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
set(embedded "${CMAKE_CURRENT_BINARY_DIR}/migrations.cpp")
add_custom_command(OUTPUT "${embedded}"
  COMMAND ${CMAKE_COMMAND} "-DFILES=${migrations}" "-DOUTPUT=${embedded}"
          -P "${CMAKE_SOURCE_DIR}/cmake/embed_migrations.cmake"
  DEPENDS ${migrations} "${CMAKE_SOURCE_DIR}/cmake/embed_migrations.cmake"
  COMMENT "Embedding the migrations" VERBATIM)

add_library(postrider_store STATIC
  "${embedded}"
  queue/backlog.cpp
  bench/bench_rows.cpp
  secrets/endpoint_access.cpp
  secrets/endpoint_secrets.cpp
  pg/exchange.cpp
  catalog/fresh_id.cpp
  pg/hosts.cpp
  pg/known_server.cpp
  pg/link.cpp
  pg/member_json.cpp
  queue/listener.cpp
  pg/socket_guard.cpp
  migrator.cpp
  ingest/ingest_parameters.cpp
  ingest/ingester.cpp
  maintenance/inspection.cpp
  pg/header_json.cpp
  queue/health_rows.cpp
  queue/health_store.cpp
  pg/pg.cpp pg/pg_params.cpp pg/pg_rows.cpp pg/sqlstate.cpp
  queue/reader.cpp queue/reader_contents.cpp maintenance/resealing.cpp maintenance/retention.cpp queue/response_text.cpp
  secrets/sealed_kinds.cpp secrets/sealing.cpp
  queue/settle_parameters.cpp queue/settler.cpp pg/snapshot.cpp
  pg/session.cpp queue/leases.cpp ingest/producer.cpp bench/workbench.cpp
  catalog/audit_values.cpp catalog/catalog.cpp catalog/catalog_audit.cpp catalog/catalog_tenants.cpp
  catalog/catalog_endpoints.cpp
  catalog/catalog_endpoint_changes.cpp catalog/catalog_endpoint_deletion.cpp
  catalog/catalog_answers.cpp catalog/catalog_event_types.cpp
  catalog/catalog_events.cpp catalog/catalog_health.cpp catalog/catalog_intake.cpp catalog/catalog_keys.cpp
  catalog/catalog_secrets.cpp
  catalog/catalog_deliveries.cpp catalog/catalog_retry.cpp catalog/delivery_conditions.cpp
  catalog/delivery_query.cpp catalog/delivery_walk.cpp
  catalog/catalog_attempts.cpp catalog/catalog_dead_letters.cpp catalog/catalog_nodes.cpp
  catalog/catalog_operations.cpp catalog/catalog_samples.cpp catalog/catalog_tallies.cpp maintenance/tallies.cpp
  catalog/catalog_withdrawals.cpp catalog/withdrawal.cpp maintenance/replay_query.cpp maintenance/replayer.cpp
  maintenance/database_facts.cpp catalog/dead_letter_chunk.cpp catalog/dead_letter_query.cpp)
target_link_libraries(postrider_store
  PUBLIC postrider_flags postrider_core
  PRIVATE fmt::fmt PkgConfig::PQXX PkgConfig::PQ)
postrider_precompile(postrider_store HEADERS <fmt/format.h>)
postrider_failpoints(postrider_store
  queue/leases.cpp pg/pg.cpp queue/reader_contents.cpp maintenance/replayer.cpp maintenance/retention.cpp queue/settler.cpp)
postrider_unite(postrider_store)
