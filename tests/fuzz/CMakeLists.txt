# libFuzzer targets. The preset fuzz builds them for fuzzing, and the preset asan
# to replay their corpora.
if(POSTRIDER_FUZZ)
  include(instrumented.cmake)
else()
  # Not postrider_cli, which is slow to build.
  add_library(fuzzed STATIC ../../cli/client/json_text.cpp
    ../../cli/import/cell_values.cpp ../../cli/import/file_columns.cpp)
  target_link_libraries(fuzzed PUBLIC postrider_bench Boost::headers Boost::url
    OpenSSL::Crypto nlohmann_json::nlohmann_json ${RE2_LIBRARY} fmt::fmt)
  postrider_precompile(fuzzed)
endif()

file(GLOB targets CONFIGURE_DEPENDS *.cpp)
foreach(source IN LISTS targets)
  get_filename_component(name "${source}" NAME_WE)
  add_executable(fuzz_${name} ${name}.cpp)
  target_link_libraries(fuzz_${name} PRIVATE fuzzed)
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  postrider_precompile(fuzz_${name} LIKE fuzzed)
  if(POSTRIDER_FUZZ)
    add_test(NAME fuzz.${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" 8 ${name})
  else()
    # Given files instead of a folder, libFuzzer runs each of them once.
    add_test(NAME fuzz.${name} COMMAND sh -c [[exec "$0" "$1"/*]]
      $<TARGET_FILE:fuzz_${name}> "${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name}")
  endif()
  set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz TIMEOUT 180)
endforeach()
pkg_check_modules(TOMLPLUSPLUS REQUIRED IMPORTED_TARGET tomlplusplus)
target_link_libraries(fuzz_toml PRIVATE PkgConfig::TOMLPLUSPLUS)
