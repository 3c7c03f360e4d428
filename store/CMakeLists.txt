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
  backlog.cpp
  bench_rows.cpp
  endpoint_access.cpp
  endpoint_secrets.cpp
  exchange.cpp
  fresh_id.cpp
  hosts.cpp
  known_server.cpp
  link.cpp
  member_json.cpp
  listener.cpp
  socket_guard.cpp
  migrator.cpp
  ingest_parameters.cpp
  ingester.cpp
  inspection.cpp
  header_json.cpp
  health_rows.cpp
  health_store.cpp
  pg.cpp pg_params.cpp pg_rows.cpp sqlstate.cpp
  reader.cpp reader_contents.cpp resealing.cpp retention.cpp response_text.cpp
  sealed_kinds.cpp sealing.cpp
  settle_parameters.cpp settler.cpp snapshot.cpp
  session.cpp leases.cpp producer.cpp workbench.cpp
  audit_values.cpp catalog.cpp catalog_audit.cpp catalog_tenants.cpp
  catalog_endpoints.cpp
  catalog_endpoint_changes.cpp catalog_endpoint_deletion.cpp
  catalog_answers.cpp catalog_event_types.cpp
  catalog_events.cpp catalog_health.cpp catalog_intake.cpp catalog_keys.cpp
  catalog_secrets.cpp
  catalog_deliveries.cpp catalog_retry.cpp delivery_conditions.cpp
  delivery_query.cpp delivery_walk.cpp
  catalog_attempts.cpp catalog_dead_letters.cpp catalog_nodes.cpp
  catalog_operations.cpp catalog_samples.cpp catalog_tallies.cpp tallies.cpp
  catalog_withdrawals.cpp withdrawal.cpp replay_query.cpp replayer.cpp
  database_facts.cpp dead_letter_chunk.cpp dead_letter_query.cpp)
target_link_libraries(postrider_store
  PUBLIC postrider_flags postrider_core
  PRIVATE fmt::fmt PkgConfig::PQXX PkgConfig::PQ)
postrider_precompile(postrider_store HEADERS <fmt/format.h>)
postrider_failpoints(postrider_store
  leases.cpp pg.cpp reader_contents.cpp replayer.cpp retention.cpp settler.cpp)
postrider_unite(postrider_store)
