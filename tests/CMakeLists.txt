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

add_compile_definitions($<$<CONFIG:Debug>:POSTRIDER_SLOW_BUILD>)
# The code under test is optimized; the tests should compile quickly.
add_compile_options(
  $<IF:$<STREQUAL:$<TARGET_PROPERTY:NAME>,postrider_failpoints>,-Og,-O0>)

# Debian's own, which has python3-jsonschema and python3-psycopg2.
find_program(PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)

# <label>_tests builds the programs that the tests of a label need.
foreach(label IN ITEMS unit pg simulation e2e script faults load microbench citus
    interop)
  add_custom_target(${label}_tests)
endforeach()
add_dependencies(script_tests postrider)
add_dependencies(interop_tests postrider)

# tests/run has six job slots per core, and a test takes as many as its
# PROCESSORS. Scripts mostly wait, so more of them run at once. Tests that take
# many slots get a high COST and start first, since they would not fit later.
# See also runner/heavy_tests.cmake.
foreach(label IN ITEMS pg simulation e2e faults)
  set(scheduling_${label} PROCESSORS 3)
endforeach()
set(scheduling_load PROCESSORS 6 COST 800)
set(scheduling_busy_script PROCESSORS 4 COST 700)
set(scheduling_browser PROCESSORS 4 COST 600)
set(scheduling_script PROCESSORS 2 COST 500)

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
    fmt::fmt GTest::gtest GTest::gtest_main)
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
  gtest_discover_tests(${name} DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60
    PROPERTIES LABELS "${arg_LABEL}" TIMEOUT 180 ${scheduling_${arg_LABEL}})
  add_dependencies(${arg_LABEL}_tests ${name})
  set(files "")
  foreach(source IN LISTS arg_SOURCES)
    cmake_path(ABSOLUTE_PATH source)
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
    add_test(NAME ${name}/${shard} COMMAND ${name})
    set_tests_properties(${name}/${shard} PROPERTIES
      LABELS unit-program TIMEOUT 300 ENVIRONMENT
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
  if(arg_LABEL STREQUAL "unit")
    add_test(NAME ${name}/http2
      COMMAND ${name} "--gtest_filter=${tests}-${except}")
    set_tests_properties(${name}/http2 PROPERTIES LABELS unit-program
      TIMEOUT 300 ENVIRONMENT POSTRIDER_TEST_HTTP2=1)
  endif()
endfunction()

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
    node bench cli e2e faults simulation clients dashboard citus)
  add_subdirectory(${folder})
endforeach()

# <folder>/<name>_test.py is the test <folder>.<name>. It can import from support.
file(GLOB scripts CONFIGURE_DEPENDS */*_test.py)
set(environment "POSTRIDER_BINARY=$<TARGET_FILE:postrider>"
  "PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/support")
# Only tests/run --interop runs these, also where their counterparts are installed.
set(long_interop "event_ruler|http2|kafka_.*|openapi|outbox_.*|rabbitmq_cluster")
string(APPEND long_interop "|replication_failover")
foreach(script IN LISTS scripts)
  string(REGEX REPLACE ".*/(.*)/(.*)_test.py" "\\1.\\2" name "${script}")
  add_test(NAME ${name} COMMAND "${PYTHON}" -B "${script}")
  set_tests_properties(${name} PROPERTIES LABELS script TIMEOUT 300
    ${scheduling_script} SKIP_RETURN_CODE 77 ENVIRONMENT "${environment}")
  if(name MATCHES "^citus[.]")
    set_tests_properties(${name} PROPERTIES LABELS citus TIMEOUT 600 PROCESSORS 1)
  elseif(name MATCHES "^interop[.](${long_interop})$")
    set_tests_properties(${name} PROPERTIES LABELS long-interop TIMEOUT 900 PROCESSORS 1)
  elseif(name MATCHES "^interop[.]")
    set_tests_properties(${name} PROPERTIES LABELS interop TIMEOUT 600 PROCESSORS 1)
  elseif(name MATCHES "^(bench[.]|compatibility[.]upgrade$|deploy[.]package$)")
    set_tests_properties(${name} PROPERTIES ${scheduling_busy_script})
  endif()
  # Starting RabbitMQ takes both cores for several seconds, each time.
  file(STRINGS "${script}" starts_broker REGEX "^from rabbitmq import")
  if(starts_broker AND NOT name MATCHES "^interop[.]")
    set_tests_properties(${name} PROPERTIES RESOURCE_LOCK rabbitmq TIMEOUT 360
      ${scheduling_busy_script})
  endif()
endforeach()
# On Citus, their many nodes and queries each reach every server.
set_tests_properties(cli.process lifecycle.operator lifecycle.recover
  api.packed_history notifications.incidents ordering.groups sources.write_back
  PROPERTIES TIMEOUT 600)
# With --long it fails over twenty times.
set_tests_properties(failover.asynchronous PROPERTIES TIMEOUT 1200)
# Its seeds take a minute on idle cores, and four with --long.
set_tests_properties(combinations.seeds PROPERTIES TIMEOUT 1200 PROCESSORS 6
  COST 800)
# They run releases, which are not optimized, and with --long also build them.
set_tests_properties(compatibility.upgrade compatibility.embedded_upgrade
  compatibility.open_circuit failover.older_release PROPERTIES TIMEOUT 1200)
