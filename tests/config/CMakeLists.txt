find_package(nlohmann_json REQUIRED)
postrider_test(config_test UNITE
  SOURCES advice_test.cpp difference_test.cpp include_test.cpp layers_test.cpp
          load_test.cpp nearest_test.cpp reference_test.cpp schema_test.cpp
          secret_test.cpp show_test.cpp size_test.cpp tracing_test.cpp
          warnings_test.cpp proxy_keys_test.cpp
  LIBRARIES postrider_config fmt::fmt nlohmann_json::nlohmann_json
  LABEL unit)
target_compile_definitions(config_test PRIVATE PYTHON="${PYTHON}")
