add_library(postrider_test_api STATIC EXCLUDE_FROM_ALL
  described.cpp engine.cpp)
target_link_libraries(postrider_test_api
  PUBLIC postrider_api postrider_test_support nlohmann_json::nlohmann_json)
postrider_unite(postrider_test_api)

postrider_test(api_test UNITE LABEL unit SHARDS 2
  SOURCES batch_test.cpp config_test.cpp endpoint_flow_test.cpp
          endpoints_test.cpp events_test.cpp openapi_test.cpp
          protocol_test.cpp schema_rules_test.cpp stranger_watch_test.cpp
          text_test.cpp trail_test.cpp handler_pool_test.cpp
  LIBRARIES postrider_test_api)

postrider_test(api_catalog_test UNITE LABEL pg
  SOURCES catalog_access_test.cpp catalog_deliveries_test.cpp
          catalog_endpoints_test.cpp catalog_event_types_test.cpp
          catalog_lists_test.cpp catalog_repeats_test.cpp
          catalog_versions_test.cpp
          catalog_health_test.cpp catalog_history_test.cpp
          catalog_keys_test.cpp catalog_limits_test.cpp
          catalog_replay_test.cpp catalog_secrets_test.cpp
          catalog_stats_test.cpp catalog_tenancy_test.cpp
          catalog_withdrawal_test.cpp
          endpoint_fields_test.cpp schema_agreement_test.cpp
          audit_test.cpp hostile_test.cpp key_timing_test.cpp matrix_test.cpp
          second_wall_test.cpp svix_test.cpp
  LIBRARIES postrider_test_api postrider_test_postgres PkgConfig::PQXX)

target_compile_definitions(api_test PRIVATE PYTHON="${PYTHON}")
