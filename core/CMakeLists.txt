find_package(ZLIB REQUIRED)
postrider_library(postrider_core)
target_link_libraries(postrider_core
  PUBLIC postrider_flags PkgConfig::SIMDJSON
  PRIVATE OpenSSL::Crypto Boost::url PkgConfig::IDN2 ${RE2_LIBRARY}
    ${ICU_LIBRARY} ZLIB::ZLIB)
set_source_files_properties(version.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS POSTRIDER_VERSION="${PROJECT_VERSION}")
postrider_precompile(postrider_core)
postrider_failpoints(postrider_core
  ordering/read_window.cpp)
# In a large unit GCC stops inlining its string appends.
set_source_files_properties(http/header_lines.cpp PROPERTIES
  SKIP_UNITY_BUILD_INCLUSION ON)
postrider_unite(postrider_core)
