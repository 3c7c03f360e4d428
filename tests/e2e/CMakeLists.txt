add_library(postrider_e2e_support STATIC EXCLUDE_FROM_ALL
  node_process.cpp platform.cpp question_line.cpp)
target_compile_definitions(postrider_e2e_support PRIVATE
  POSTRIDER_NODE="app/postrider")
target_link_libraries(postrider_e2e_support
  PUBLIC postrider_test_support postrider_test_postgres
  PRIVATE fmt::fmt PkgConfig::PQXX)
add_dependencies(postrider_e2e_support postrider)
postrider_unite(postrider_e2e_support)

find_package(nlohmann_json REQUIRED)
set(sources main_job_test.cpp order_test.cpp late_commit_test.cpp
    crash_test.cpp database_restart_test.cpp fleet_test.cpp
    promises_test.cpp bad_input_test.cpp
    planted_rows_test.cpp supervision_test.cpp retry_test.cpp roles_test.cpp
    manual_retry_test.cpp fairness_test.cpp exact_bytes_test.cpp
    chaos_test.cpp clock_test.cpp odd_responses_test.cpp secrets_test.cpp
    database_cases_test.cpp repeats_test.cpp health_test.cpp health_cases_test.cpp
    circuit_breaker_test.cpp
    reload_test.cpp replay_test.cpp retention_test.cpp sample_test.cpp
    stats_test.cpp tenant_removal_test.cpp wait_test.cpp withdrawal_test.cpp
    redirect_test.cpp
    wrong_key_test.cpp egress_test.cpp daily_bytes_test.cpp)
postrider_test(e2e_test UNITE LABEL e2e SOURCES ${sources}
  LIBRARIES postrider_e2e_support PkgConfig::PQXX nlohmann_json::nlohmann_json)
postrider_test_over_http2(e2e_test LABEL e2e
  TESTS OddResponses.That* Retry.What* Retry.A2xx* Retry.RetryAfterPushes*
    HealthCases.EveryStatus* HealthCases.AHangingReceiver* Redirect.*)

# What those who watch a node see of it.
postrider_test(watch_test UNITE LABEL e2e
  SOURCES log_test.cpp metrics_test.cpp open_routes_test.cpp openapi_test.cpp
          service_test.cpp trace_test.cpp
  LIBRARIES postrider_e2e_support postrider_test_api PkgConfig::PQXX fmt::fmt
            nlohmann_json::nlohmann_json)
