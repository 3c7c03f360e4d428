postrider_test(store_test UNITE LABEL pg
  SOURCES
    migrator_test.cpp
    partitions_test.cpp
    publish_test.cpp publish_refusal_test.cpp publish_schema_test.cpp publish_key_test.cpp
    publish_batch_test.cpp producer_role_test.cpp
    ingest_told_test.cpp ingester_test.cpp delivery_status_test.cpp
    upgrade_test.cpp
  LIBRARIES postrider_store postrider_test_postgres
    PkgConfig::PQXX PkgConfig::PQ)

postrider_test(store_engine_test UNITE LABEL pg
  SOURCES
    backlog_sample_test.cpp
    catalog_deliveries_test.cpp catalog_endpoints_test.cpp
    catalog_answers_test.cpp catalog_attempts_test.cpp
    catalog_dead_letters_test.cpp catalog_filters_test.cpp
    catalog_events_test.cpp catalog_health_test.cpp catalog_retry_test.cpp
    catalog_keys_test.cpp catalog_secrets_test.cpp replay_test.cpp
    health_store_test.cpp inspection_test.cpp leases_test.cpp
    lease_race_test.cpp list_scans_test.cpp
    listener_test.cpp
    pg_test.cpp
    plans_test.cpp receivers_test.cpp
    reader_test.cpp reader_endpoints_test.cpp
    resealing_test.cpp
    retention_test.cpp subscription_change_test.cpp
    settler_test.cpp tallies_test.cpp withdrawal_test.cpp workbench_test.cpp
    bench_rows_test.cpp
  LIBRARIES postrider_store postrider_test_postgres fmt::fmt
    PkgConfig::PQXX PkgConfig::PQ)

# With servers of their own, which they stop and promote.
postrider_test(store_failover_test UNITE LABEL pg
  SOURCES
    hang_test.cpp
    promotion_test.cpp
    synchronous_test.cpp
  LIBRARIES postrider_store postrider_test_postgres fmt::fmt
    PkgConfig::PQXX PkgConfig::PQ)

postrider_test(store_values_test UNITE LABEL unit
  SOURCES
    hosts_test.cpp
    known_server_test.cpp
    sqlstate_test.cpp
    store_values_test.cpp
  LIBRARIES postrider_store fmt::fmt PkgConfig::PQXX PkgConfig::PQ)
target_compile_definitions(store_values_test PRIVATE
  POSTRIDER_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
