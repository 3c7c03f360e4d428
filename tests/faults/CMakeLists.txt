# The engine with failpoints: the objects of the program, the few sources that
# hold failpoints compiled once more, and the libraries behind them, of which
# the linker takes what those have not defined.
get_property(sources_with_failpoints GLOBAL PROPERTY postrider_failpoints)
add_executable(postrider_failpoints EXCLUDE_FROM_ALL
  $<TARGET_OBJECTS:postrider> failpoint.cpp failpoint_rule.cpp
  ${sources_with_failpoints})
target_compile_definitions(postrider_failpoints PRIVATE POSTRIDER_FAILPOINTS)
# Without its allocator, which asks for the time before libfaketime can tell it.
get_target_property(program_libraries postrider LINK_LIBRARIES)
list(FILTER program_libraries EXCLUDE REGEX JEMALLOC)
target_link_libraries(postrider_failpoints PRIVATE
  ${program_libraries} CAF::core Boost::headers
  OpenSSL::SSL OpenSSL::Crypto PkgConfig::PQXX PkgConfig::PQ fmt::fmt)

find_package(nlohmann_json REQUIRED)
add_library(postrider_ledgers STATIC EXCLUDE_FROM_ALL
  check.cpp
  check_bounds.cpp
  check_bytes.cpp
  check_honesty.cpp
  check_lost.cpp
  check_order.cpp
  check_repeats.cpp
  fault_record.cpp
  history.cpp
  ledger.cpp
  ledger_file.cpp
  repeat.cpp)
target_link_libraries(postrider_ledgers
  PUBLIC postrider_flags
  PRIVATE fmt::fmt nlohmann_json::nlohmann_json)

add_executable(postrider-check EXCLUDE_FROM_ALL check_main.cpp)
target_link_libraries(postrider-check PRIVATE postrider_ledgers fmt::fmt)
add_executable(postrider-fault-table EXCLUDE_FROM_ALL fault_table_main.cpp)
target_link_libraries(postrider-fault-table PRIVATE postrider_ledgers fmt::fmt)

# The platform of the end-to-end tests, on the program with failpoints.
add_library(postrider_fault_bench STATIC EXCLUDE_FROM_ALL
  database_dump.cpp
  fault_bench.cpp
  fleet.cpp
  front_door.cpp
  ledger_receiver.cpp
  postgres_proxy.cpp
  postgres_wire.cpp
  producers.cpp
  run_seed.cpp
  sql_producer.cpp
  ../e2e/node_process.cpp ../e2e/platform.cpp ../e2e/question_line.cpp)
target_compile_definitions(postrider_fault_bench PRIVATE
  POSTRIDER_NODE="tests/faults/postrider_failpoints")
target_link_libraries(postrider_fault_bench
  PUBLIC postrider_ledgers postrider_test_support postrider_test_postgres
  PRIVATE fmt::fmt OpenSSL::Crypto PkgConfig::PQXX PkgConfig::PQ)
add_dependencies(postrider_fault_bench postrider_failpoints)
postrider_unite(postrider_failpoints)
postrider_unite(postrider_ledgers)
postrider_unite(postrider_fault_bench)
postrider_precompile(postrider_failpoints LIKE postrider_actors)
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  # Fast enough for the tests, and quicker to compile than -O2.
  target_compile_options(postrider_ledgers PRIVATE -O1)
endif()

postrider_test(ledgers_test UNITE LABEL unit
  SOURCES
    check_test.cpp
    failpoint_rule.cpp
    failpoint_rule_test.cpp
    fault_record_test.cpp
  LIBRARIES postrider_ledgers)
postrider_test(faults_test UNITE LABEL faults
  SOURCES
    accept_crash_test.cpp
    actor_failure_test.cpp
    bad_start_test.cpp
    database_crash_test.cpp
    delivery_crash_test.cpp
    egress_rules_test.cpp
    graceful_stop_test.cpp
    interleaving_test.cpp
    key_race_test.cpp
    killed_job_test.cpp
    lost_answer_test.cpp
    lost_commit_test.cpp
    lost_message_test.cpp
    machine_test.cpp
    membership_test.cpp
    node_kill_test.cpp
    node_pause_test.cpp
    odd_answers_test.cpp
    order_faults_test.cpp
    large_payload_test.cpp poison_test.cpp
    pressure_test.cpp
    release_binary_test.cpp
    reset_stages_test.cpp
    rolling_restart_test.cpp
    seeded_defects_test.cpp
    seeded_runs.cpp
    seeded_trespasses.cpp
    smuggling_proxies_test.cpp
    smuggling_test.cpp
    smuggling_vectors.cpp
    strict_order_test.cpp
    text_test.cpp
    web_proxy.cpp
  LIBRARIES postrider_fault_bench postrider_store fmt::fmt PkgConfig::PQXX
    PkgConfig::PQ)

# What PostgreSQL and the clocks do to the engine.
postrider_test(faults_database_test UNITE LABEL faults
  SOURCES
    backends_killed_test.cpp
    connections_gone_test.cpp
    deadlocks_test.cpp
    disk_full_test.cpp
    failover_test.cpp
    lease_abort_test.cpp
    locked_tables_test.cpp
    server_hang_test.cpp
    sql_errors_test.cpp
    unsafe_settings_test.cpp
    vanished_server_test.cpp
    wake_up_test.cpp
    wrong_clocks_test.cpp
  LIBRARIES postrider_fault_bench fmt::fmt PkgConfig::PQXX PkgConfig::PQ)
# Debian's package faketime; what needs it is skipped without.
find_file(libfaketime libfaketimeMT.so.1
  PATHS /usr/lib/x86_64-linux-gnu/faketime /usr/lib/aarch64-linux-gnu/faketime
  NO_DEFAULT_PATH)
target_compile_definitions(faults_database_test PRIVATE
  POSTRIDER_FAKETIME="${libfaketime}")

add_dependencies(faults_test postrider)
