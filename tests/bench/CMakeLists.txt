postrider_test(bench_parts_test UNITE LABEL unit
  SOURCES access_log_test.cpp arrival_ledger_test.cpp arrival_pace_test.cpp
          assertion_test.cpp flatness_test.cpp
          comparison_test.cpp load_plan_test.cpp log_histogram_test.cpp
          payload_test.cpp process_usage_test.cpp realistic_parts_test.cpp
  LIBRARIES postrider_bench nlohmann_json::nlohmann_json)

postrider_test(bench_command_test UNITE LABEL load
  SOURCES bench_command_test.cpp bench_extremes_test.cpp
          bench_isolation_test.cpp bench_realistic_test.cpp
  LIBRARIES postrider_bench postrider_test_postgres nlohmann_json::nlohmann_json)
add_dependencies(bench_command_test postrider)
