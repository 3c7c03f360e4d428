find_package(GTest REQUIRED)
include(GoogleTest)
# Where the programs are that are measured: sanitizers change their time and
# their memory.
set(POSTRIDER_PLAIN "${CMAKE_BINARY_DIR}")
if(POSTRIDER_SANITIZE)
  set(POSTRIDER_PLAIN "${CMAKE_SOURCE_DIR}/build/release")
  # Instrumented, parts of the standard library look to GCC as if they were read
  # unset.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
endif()

# At level 2, GCC 16 takes a temporary in one arm of ?: for a dangling pointer.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wdangling-pointer=1>)

add_compile_definitions($<$<CONFIG:Debug>:POSTRIDER_SLOW_BUILD>)
# The code under test is optimized; the tests should compile quickly. The
# program with failpoints shares the engine's precompiled header, and so its -O2.
add_compile_options(
  $<$<NOT:$<STREQUAL:$<TARGET_PROPERTY:NAME>,postrider_failpoints>>:-O0>)

# Debian's own, which has python3-jsonschema and python3-psycopg2.
find_program(PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)

# <label>_tests builds the programs that the tests of a label need. suites.txt
# puts each label into a suite, and a script has its suite's name as a label.
foreach(label IN ITEMS unit pg simulation e2e script load microbench)
  add_custom_target(${label}_tests)
endforeach()
add_dependencies(script_tests postrider)
foreach(suite IN ITEMS default slow browser systems faults bench upgrade interop
    citus)
  add_custom_target(${suite}_tests)
  add_dependencies(${suite}_tests script_tests)
endforeach()

# tests/run has six job slots per core, and a test takes as many as its
# PROCESSORS. Scripts mostly wait, so more of them run at once. Tests with a high
# COST start first: those that are long, or take slots that would not be free
# later. See also runner/timed_tests.cmake.
foreach(label IN ITEMS pg simulation e2e faults)
  set(scheduling_${label} PROCESSORS 3)
endforeach()
set(scheduling_unit_program PROCESSORS 2 COST 900)
set(scheduling_load PROCESSORS 6 COST 800)
set(scheduling_busy_script PROCESSORS 4 COST 700)
set(scheduling_script PROCESSORS 2 COST 500)
set(scheduling_bench ${scheduling_busy_script})
set(scheduling_browser PROCESSORS 4)
set(scheduling_interop PROCESSORS 6 TIMEOUT 600)
# These run with one slot per core.
set(scheduling_long-interop PROCESSORS 1 TIMEOUT 900)
set(scheduling_citus PROCESSORS 1 TIMEOUT 600)

set(with_cpu_time "${CMAKE_CURRENT_SOURCE_DIR}/runner/with-cpu-time")

# For tests/run: each program with its label and sources, separated by tabs.
set(program_list "${CMAKE_BINARY_DIR}/test-programs.txt")
file(WRITE "${program_list}" "")

# postrider_test(<name> LABEL <label> SOURCES ... LIBRARIES ... [HEADERS ...]
#                [UNITE] [SHARDS <count>])
# One GoogleTest program. HEADERS are library headers to precompile. Each test
# runs in its own process, except that a unit test program can also run whole,
# in SHARDS processes, under the label unit-program.
function(postrider_test name)
  cmake_parse_arguments(arg "UNITE" "LABEL;SHARDS" "SOURCES;LIBRARIES;HEADERS"
    ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  target_link_libraries(${name} PRIVATE postrider_flags ${arg_LIBRARIES}
    postrider_test_paths fmt::fmt GTest::gtest GTest::gtest_main)
  if(arg_HEADERS)
    postrider_precompile(${name} HEADERS <gtest/gtest.h> ${arg_HEADERS})
  else()
    postrider_precompile(${name} LIKE postrider_test_headers)
  endif()
  if(arg_UNITE)
    postrider_unite(${name})
  endif()
  if(POSTRIDER_SANITIZE)
    target_sources(${name} PRIVATE $<TARGET_OBJECTS:postrider_test_findings>)
  endif()
  set_target_properties(${name} PROPERTIES CROSSCOMPILING_EMULATOR "${with_cpu_time}")
  gtest_discover_tests(${name} DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60
    PROPERTIES LABELS "${arg_LABEL}" TIMEOUT 180 ${scheduling_${arg_LABEL}})
  set_property(GLOBAL APPEND PROPERTY postrider_tests "\${${name}_TESTS}")
  add_dependencies(${arg_LABEL}_tests ${name})
  set(files "")
  foreach(source IN LISTS arg_SOURCES)
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    string(APPEND files "\t${source}")
  endforeach()
  file(APPEND "${program_list}" "${name}\t${arg_LABEL}${files}\n")
  if(NOT arg_LABEL STREQUAL "unit")
    return()
  endif()
  if(NOT arg_SHARDS)
    set(arg_SHARDS 1)
  endif()
  math(EXPR last "${arg_SHARDS} - 1")
  foreach(shard RANGE ${last})
    add_test(NAME ${name}/${shard} COMMAND "${with_cpu_time}" $<TARGET_FILE:${name}>)
    set_property(GLOBAL APPEND PROPERTY postrider_tests ${name}/${shard})
    set_tests_properties(${name}/${shard} PROPERTIES
      LABELS unit-program TIMEOUT 600 ${scheduling_unit_program} ENVIRONMENT
      "GTEST_TOTAL_SHARDS=${arg_SHARDS};GTEST_SHARD_INDEX=${shard}")
  endforeach()
endfunction()

# postrider_test_over_http2(<name> LABEL <label> TESTS <pattern>...
#   [EXCEPT <pattern>...])
# Runs these tests again as http2.<test>; see support/http2_mode.hpp.
function(postrider_test_over_http2 name)
  cmake_parse_arguments(arg "" "LABEL" "TESTS;EXCEPT" ${ARGN})
  file(APPEND "${program_list}" "${name}\thttp2\n")
  list(JOIN arg_TESTS ":" tests)
  list(JOIN arg_EXCEPT ":" except)
  gtest_discover_tests(${name} DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60
    TEST_PREFIX http2. TEST_FILTER "${tests}-${except}"
    TEST_LIST ${name}_HTTP2_TESTS PROPERTIES LABELS "${arg_LABEL}" TIMEOUT 180
    ${scheduling_${arg_LABEL}} ENVIRONMENT POSTRIDER_TEST_HTTP2=1)
  set_property(GLOBAL APPEND PROPERTY postrider_tests "\${${name}_HTTP2_TESTS}")
  if(arg_LABEL STREQUAL "unit")
    add_test(NAME ${name}/http2 COMMAND "${with_cpu_time}" $<TARGET_FILE:${name}>
      "--gtest_filter=${tests}-${except}")
    set_property(GLOBAL APPEND PROPERTY postrider_tests ${name}/http2)
    set_tests_properties(${name}/http2 PROPERTIES LABELS unit-program
      TIMEOUT 300 ${scheduling_unit_program} ENVIRONMENT POSTRIDER_TEST_HTTP2=1)
  endif()
endfunction()

add_library(postrider_test_paths OBJECT support/paths.cpp)
target_link_libraries(postrider_test_paths PRIVATE postrider_flags)
target_compile_definitions(postrider_test_paths PRIVATE
  POSTRIDER_SOURCE="${CMAKE_SOURCE_DIR}" POSTRIDER_BUILD="${CMAKE_BINARY_DIR}"
  POSTRIDER_PLAIN_BUILD="${POSTRIDER_PLAIN}")

add_library(postrider_test_headers OBJECT headers.cpp)
target_link_libraries(postrider_test_headers PRIVATE postrider_flags
  GTest::gtest fmt::fmt)
postrider_precompile(postrider_test_headers HEADERS <gtest/gtest.h>
  <fmt/format.h>)
if(POSTRIDER_SANITIZE)
  add_library(postrider_test_findings OBJECT support/findings.cpp)
  target_link_libraries(postrider_test_findings PRIVATE postrider_flags
    GTest::gtest fmt::fmt)
  postrider_precompile(postrider_test_findings LIKE postrider_test_headers)
endif()

foreach(folder IN ITEMS support core net store config targets sources actors api
    node bench cli e2e faults simulation citus)
  add_subdirectory(${folder})
endforeach()
if(POSTRIDER_SANITIZE MATCHES "address" AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  add_subdirectory(fuzz)
endif()
include(scripts.cmake)
add_subdirectory(runner)
