find_package(PkgConfig REQUIRED)
find_package(nlohmann_json REQUIRED)
pkg_check_modules(TOMLPLUSPLUS REQUIRED IMPORTED_TARGET tomlplusplus)

postrider_library(postrider_config)
target_link_libraries(postrider_config
  PUBLIC postrider_flags postrider_core
  PRIVATE PkgConfig::TOMLPLUSPLUS fmt::fmt nlohmann_json::nlohmann_json
          ${RE2_LIBRARY})
postrider_precompile(postrider_config LIKE postrider_store)
postrider_unite(postrider_config)
