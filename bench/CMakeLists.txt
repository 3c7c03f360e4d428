find_package(benchmark REQUIRED)

# One program for each folder that is measured; CAF and Beast never meet.
function(postrider_bench_program name)
  cmake_parse_arguments(arg "" "" "SOURCES;LIBRARIES" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  target_link_libraries(${name} PRIVATE ${arg_LIBRARIES} postrider_flags
    benchmark::benchmark_main)
  postrider_unite(${name})
  if(POSTRIDER_TESTS)
    # Not for its numbers: that each still runs.
    add_test(NAME Bench.${name}RunsForAMoment
      COMMAND ${name} --benchmark_min_time=0.001)
    set_tests_properties(Bench.${name}RunsForAMoment PROPERTIES
      LABELS microbench PROCESSORS 6 TIMEOUT 60
      FAIL_REGULAR_EXPRESSION "ERROR OCCURRED")
    add_dependencies(microbench_tests ${name})
  endif()
endfunction()

postrider_bench_program(core_bench
  SOURCES
    microbench/address_guard_bench.cpp
    microbench/fair_share_bench.cpp
    microbench/health_bench.cpp
    microbench/late_watch_bench.cpp
    microbench/lines_bench.cpp
    microbench/our_side_bench.cpp
    microbench/pacing_bench.cpp
    microbench/public_id_bench.cpp
    microbench/read_window_bench.cpp
    microbench/read_window_gates_bench.cpp
    microbench/read_window_shares_bench.cpp
    microbench/settlement_bench.cpp
    microbench/signature_bench.cpp
    microbench/tenant_limits_bench.cpp
    microbench/wire_bench.cpp
  LIBRARIES postrider_targets)
postrider_bench_program(net_bench
  SOURCES
    microbench/http_exchange_bench.cpp
    microbench/request_head_bench.cpp
    microbench/request_reader_bench.cpp
    microbench/response_reader_bench.cpp
  LIBRARIES postrider_targets Boost::headers)
postrider_bench_program(store_bench
  SOURCES
    microbench/delivery_rows_bench.cpp
    microbench/header_json_bench.cpp
    microbench/store_parameters_bench.cpp
  LIBRARIES postrider_store PkgConfig::PQ)
postrider_bench_program(api_bench
  SOURCES
    microbench/accept_bench.cpp
    microbench/event_body_bench.cpp
  LIBRARIES postrider_api)
postrider_bench_program(actor_bench
  SOURCES
    microbench/actor_hop_bench.cpp
    microbench/breaker_hop_bench.cpp
    microbench/inbox_bench.cpp
    microbench/ingester_hop_bench.cpp
    microbench/metering_bench.cpp
    microbench/partition_hop_bench.cpp
    microbench/reader_hop_bench.cpp
    microbench/settler_hop_bench.cpp
  LIBRARIES postrider_actors CAF::core)
postrider_precompile(actor_bench HEADERS
  <caf/actor_system.hpp> <caf/actor_system_config.hpp> <caf/send.hpp>
  <caf/stateful_actor.hpp> <caf/typed_event_based_actor.hpp>
  <caf/typed_response_promise.hpp>)

# What bench/instructions counts.
add_executable(count_rule microbench/count_rule.cpp)
target_link_libraries(count_rule PRIVATE postrider_targets postrider_flags)
if(POSTRIDER_TESTS)
  add_dependencies(microbench_tests count_rule)
  add_test(NAME Bench.HotRulesTakeNoMoreInstructions
    COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/instructions"
            --program $<TARGET_FILE:count_rule>)
  set_tests_properties(Bench.HotRulesTakeNoMoreInstructions PROPERTIES
    LABELS microbench PROCESSORS 6 TIMEOUT 300 SKIP_RETURN_CODE 77)
endif()
