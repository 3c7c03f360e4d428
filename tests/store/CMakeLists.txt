postrider_test(store_test UNITE LABEL pg
  SOURCES
    migrator_test.cpp
    maintenance/partitions_test.cpp
    ingest/publish_test.cpp ingest/publish_refusal_test.cpp ingest/publish_schema_test.cpp ingest/publish_key_test.cpp
    ingest/publish_batch_test.cpp ingest/producer_role_test.cpp
    ingest/ingest_told_test.cpp ingest/ingester_test.cpp delivery_status_test.cpp
    ingest/cached_routes_test.cpp ingest/route_cache_test.cpp
    upgrade_test.cpp
  LIBRARIES postrider_store postrider_test_postgres
    PkgConfig::PQXX PkgConfig::PQ)

postrider_test(store_engine_test UNITE LABEL pg
  SOURCES
    queue/backlog_sample_test.cpp queue/queue_floor_test.cpp
    catalog/catalog_deliveries_test.cpp catalog/catalog_endpoints_test.cpp
    catalog/catalog_answers_test.cpp catalog/catalog_attempts_test.cpp
    catalog/catalog_dead_letters_test.cpp catalog/catalog_filters_test.cpp
    catalog/catalog_events_test.cpp catalog/catalog_health_test.cpp catalog/catalog_retry_test.cpp
    catalog/catalog_keys_test.cpp catalog/catalog_secrets_test.cpp maintenance/replay_test.cpp
    queue/endings_test.cpp
    queue/health_store_test.cpp maintenance/inspection_test.cpp queue/leases_test.cpp
    queue/lease_race_test.cpp catalog/list_scans_test.cpp
    queue/listener_test.cpp
    pg/connection_pool_test.cpp queue/takeover_test.cpp
    pg/pg_test.cpp pg/restored_schema_test.cpp pg/transaction_test.cpp
    queue/plans_test.cpp ingest/receivers_test.cpp
    queue/reader_test.cpp queue/reader_endpoints_test.cpp
    maintenance/day_shrinking_test.cpp maintenance/resealing_test.cpp
    maintenance/purge_test.cpp
    maintenance/retention_test.cpp ingest/subscription_change_test.cpp
    queue/settler_test.cpp maintenance/tallies_test.cpp catalog/withdrawal_test.cpp bench/workbench_test.cpp
    bench/bench_rows_test.cpp queue/row_address_test.cpp queue/packs_test.cpp
  LIBRARIES postrider_store postrider_test_postgres fmt::fmt
    PkgConfig::PQXX PkgConfig::PQ)

# With servers of their own, which they stop and promote.
postrider_test(store_failover_test UNITE LABEL pg
  SOURCES
    pg/hang_test.cpp
    pg/promotion_test.cpp
    pg/synchronous_test.cpp
  LIBRARIES postrider_store postrider_test_postgres fmt::fmt
    PkgConfig::PQXX PkgConfig::PQ)

postrider_test(store_values_test UNITE LABEL unit
  SOURCES
    citus/dialect_test.cpp
    citus/script_test.cpp
    pg/hosts_test.cpp
    pg/known_server_test.cpp
    pg/sqlstate_test.cpp
    store_values_test.cpp
  LIBRARIES postrider_store fmt::fmt PkgConfig::PQXX PkgConfig::PQ)
