find_package(GTest REQUIRED)
include(GoogleTest)
# Where the programs are that are measured: sanitizers change their time and
# their memory.
set(POSTRIDER_PLAIN "${CMAKE_BINARY_DIR}")
if(POSTRIDER_SANITIZE)
  set(POSTRIDER_PLAIN "${CMAKE_SOURCE_DIR}/build/release")
  if(POSTRIDER_SANITIZE MATCHES "address")
    add_compile_definitions(POSTRIDER_SANITIZED)
  endif()
  # Instrumented, parts of the standard library look to GCC as if they were read
  # unset.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
endif()

# postrider_test(<name> SOURCES ... LIBRARIES ... LABEL unit|simulation|pg|e2e
#                [HEADERS ...] [UNITE])
# One executable per folder and need; the label says what it needs to run, and
# HEADERS which library's headers are compiled once for it; UNITE is for sources
# that share no name.
function(postrider_test name)
  cmake_parse_arguments(arg "UNITE" "LABEL" "SOURCES;LIBRARIES;HEADERS" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  target_link_libraries(${name} PRIVATE postrider_flags ${arg_LIBRARIES}
    fmt::fmt GTest::gtest GTest::gtest_main)
  # What is tested is optimised; the tests themselves need to compile soon.
  target_compile_options(${name} PRIVATE -O0)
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
  gtest_discover_tests(${name} DISCOVERY_MODE PRE_TEST
    PROPERTIES LABELS "${arg_LABEL}" TIMEOUT 180)
  set_property(GLOBAL APPEND PROPERTY postrider_test_programs
    "$<TARGET_FILE:${name}>")
  if(arg_LABEL STREQUAL "unit")
    set_property(GLOBAL APPEND_STRING PROPERTY postrider_unit_programs
      "$<TARGET_FILE:${name}>\n")
  endif()
endfunction()

add_library(postrider_test_headers OBJECT headers.cpp)
target_link_libraries(postrider_test_headers PRIVATE postrider_flags
  GTest::gtest fmt::fmt)
target_compile_options(postrider_test_headers PRIVATE -O0)
postrider_precompile(postrider_test_headers HEADERS <gtest/gtest.h>
  <fmt/format.h>)
if(POSTRIDER_SANITIZE)
  add_library(postrider_test_findings OBJECT support/findings.cpp)
  target_link_libraries(postrider_test_findings PRIVATE postrider_flags
    GTest::gtest fmt::fmt)
  target_compile_options(postrider_test_findings PRIVATE -O0)
  postrider_precompile(postrider_test_findings LIKE postrider_test_headers)
endif()

foreach(folder IN ITEMS support core net store config targets actors api node
    bench cli e2e faults simulation)
  add_subdirectory(${folder})
endforeach()

# What tests/quick builds and runs.
get_property(programs GLOBAL PROPERTY postrider_unit_programs)
file(GENERATE OUTPUT "${CMAKE_BINARY_DIR}/unit-programs.txt"
  CONTENT "${programs}")

# The baseline is of one compiler and one level of optimisation; with others there
# is nothing to compare.
if((POSTRIDER_SANITIZE OR (POSTRIDER_BENCH AND CMAKE_BUILD_TYPE STREQUAL "Release"))
   AND NOT CMAKE_CXX_FLAGS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU"
   AND CMAKE_CXX_COMPILER_VERSION MATCHES "^12[.]")
  add_test(NAME Bench.HotRulesTakeNoMoreInstructions
    COMMAND "${CMAKE_SOURCE_DIR}/bench/instructions"
            --program "${POSTRIDER_PLAIN}/bench/count_rule")
  set_tests_properties(Bench.HotRulesTakeNoMoreInstructions PROPERTIES
    LABELS unit TIMEOUT 300 SKIP_RETURN_CODE 77)
endif()
