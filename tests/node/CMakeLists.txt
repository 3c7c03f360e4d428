postrider_test(node_test UNITE LABEL unit
  SOURCES cpu_count_test.cpp engine_settings_test.cpp log_test.cpp
          reloader_test.cpp watchdog_test.cpp
  LIBRARIES postrider_node nlohmann_json::nlohmann_json)

postrider_test(node_store_test LABEL pg
  SOURCES throttle_reporter_test.cpp
  LIBRARIES postrider_node postrider_test_postgres fmt::fmt PkgConfig::PQXX)
