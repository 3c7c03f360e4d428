# The lower bound is Debian 12's, on which deploy/run needs no other toolchain.
cmake_minimum_required(VERSION 3.25...4.4)
project(postrider VERSION 0.4.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_CXX_FLAGS_RELEASE "-O2")
list(APPEND CMAKE_MODULE_PATH "${CMAKE_SOURCE_DIR}/cmake")
# GCC 12 removes the first store in `T x{a}; run([&] { x = may_throw(); });`
# although `run` catches the exception and x is read afterwards.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-fno-tree-dse>)
# Clang 14 makes libstdc++'s std::is_constant_evaluated() true at run time if it
# is written with `if consteval`, and then appending to a string copies it whole.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 15)
  add_compile_options(-U__cpp_if_consteval -Wno-builtin-macro-redefined)
endif()

option(POSTRIDER_TESTS "Build the tests" OFF)
option(POSTRIDER_BENCH "Build the micro benchmarks" OFF)
option(POSTRIDER_FUZZ "Build the fuzz targets and nothing else" OFF)
set(POSTRIDER_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize= takes them")
if(NOT CMAKE_BUILD_TYPE AND NOT POSTRIDER_FUZZ)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug or Release" FORCE)
endif()

# Another compiler may warn about something new, which must not stop its user.
set(tested_compiler OFF)
if("${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES
    "^(GNU (12|14|16)|Clang (14|19))[.]")
  set(tested_compiler ON)
endif()
option(POSTRIDER_WERROR "Treat warnings as errors" ${tested_compiler})

find_program(CCACHE ccache)
if(CCACHE AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER env "CCACHE_BASEDIR=${CMAKE_SOURCE_DIR}"
    CCACHE_DEPEND=1 CCACHE_NOHASHDIR=1
    CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
    "${CCACHE}")
endif()

find_package(Threads REQUIRED)
find_package(OpenSSL 3.0 REQUIRED)
find_package(Boost 1.81 CONFIG REQUIRED COMPONENTS url)
# Its definitions matter only on Windows, and would keep the targets that do not
# link it from sharing a precompiled header with those that do.
set_target_properties(Boost::url PROPERTIES INTERFACE_COMPILE_DEFINITIONS "")
find_package(PkgConfig REQUIRED)
find_package(CAF 0.17.6...<0.18 REQUIRED)
find_package(fmt 9.1 REQUIRED)
find_package(nlohmann_json REQUIRED)
pkg_check_modules(PQXX REQUIRED IMPORTED_TARGET libpqxx>=6.4)
if(PQXX_VERSION VERSION_GREATER_EQUAL 7)
  # It deprecates exec_params and binarystring, and 6.4 lacks their successors.
  target_compile_options(PkgConfig::PQXX INTERFACE -Wno-deprecated-declarations)
else()
  # It includes <ciso646>, which libstdc++ 15 and later answer with a #warning.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-cpp>)
endif()
pkg_check_modules(PQ REQUIRED IMPORTED_TARGET libpq>=14)
pkg_check_modules(SIMDJSON REQUIRED IMPORTED_TARGET simdjson>=3.0)
pkg_check_modules(CARES REQUIRED IMPORTED_TARGET libcares>=1.18)
pkg_check_modules(NGHTTP2 REQUIRED IMPORTED_TARGET libnghttp2>=1.52)
pkg_check_modules(SYSTEMD REQUIRED IMPORTED_TARGET libsystemd)
pkg_check_modules(RABBITMQ REQUIRED IMPORTED_TARGET librabbitmq>=0.11)
pkg_check_modules(RDKAFKA REQUIRED IMPORTED_TARGET rdkafka>=2.0)
pkg_check_modules(MARIADB REQUIRED IMPORTED_TARGET libmariadb)
pkg_check_modules(LIBCURL REQUIRED IMPORTED_TARGET libcurl>=7.87)
pkg_check_modules(IDN2 REQUIRED IMPORTED_TARGET libidn2)
# Not by pkg-config, whose -pthread no precompiled header here knows.
find_library(RE2_LIBRARY re2 REQUIRED)
find_library(ICU_LIBRARY icuuc REQUIRED)
pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET prometheus-cpp-core)

include(cmake/cold_sources.cmake)
include(cmake/library.cmake)
include(cmake/precompile.cmake)
include(cmake/unite.cmake)
enable_testing()

if(POSTRIDER_FUZZ)
  add_subdirectory(tests/fuzz)
  return()
endif()
# Rows and payloads are freed by another thread than made them: with glibc's
# allocator the node takes 15 % more CPU. Sanitizers bring their own.
if(NOT POSTRIDER_SANITIZE)
  pkg_check_modules(JEMALLOC REQUIRED IMPORTED_TARGET jemalloc)
endif()
find_program(MOLD mold)

# What every target of ours is compiled with. Assertions stay on in release:
# they guard the life cycle of a delivery.
add_library(postrider_flags INTERFACE)
target_include_directories(postrider_flags INTERFACE "${CMAKE_SOURCE_DIR}")
target_compile_options(postrider_flags INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wold-style-cast
  $<$<BOOL:${POSTRIDER_WERROR}>:-Werror>
  # What one source of a united target has for itself, another may have as the
  # name of a variable.
  $<$<NOT:$<BOOL:$<TARGET_PROPERTY:postrider_united>>>:-Wshadow>
  # GCC leaves it out of -Wconversion.
  $<$<CXX_COMPILER_ID:Clang>:-Wno-sign-conversion>
  # Compiles faster: no garbage collection below a heap of 512 MiB.
  $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=524288>)
target_link_libraries(postrider_flags INTERFACE Threads::Threads)
if(MOLD)
  target_link_options(postrider_flags INTERFACE -fuse-ld=mold)
endif()
if(POSTRIDER_SANITIZE)
  # Asio's fences draw a warning under -fsanitize=thread.
  target_compile_options(postrider_flags INTERFACE
    -fsanitize=${POSTRIDER_SANITIZE} -fno-omit-frame-pointer
    $<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)
  # Checks at each use of a pointer, which double the time to compile; a null
  # one ends the program without them too.
  if(POSTRIDER_SANITIZE MATCHES "undefined")
    target_compile_options(postrider_flags INTERFACE
      -fno-sanitize=null,alignment,vptr,object-size
      -fno-sanitize-recover=undefined)
  endif()
  target_link_options(postrider_flags INTERFACE
    -fsanitize=${POSTRIDER_SANITIZE})
endif()

add_custom_target(layers ALL
  COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_SOURCE_DIR}
          -P ${CMAKE_SOURCE_DIR}/cmake/check_layers.cmake
  COMMENT "Checking that no include crosses a layer" VERBATIM)

foreach(folder IN ITEMS core net store config ingest targets sources actors api
    node bench/load cli app)
  add_subdirectory(${folder})
endforeach()
if(POSTRIDER_TESTS)
  add_subdirectory(tests)
endif()
if(POSTRIDER_BENCH)
  add_subdirectory(bench)
endif()
