postrider_test(actors_test UNITE LABEL unit
  SOURCES
    breaker/breaker_test.cpp breaker/breaker_trial_test.cpp breaker/breaker_limits_test.cpp
    partition/flight_board_test.cpp
    workers/http_worker_test.cpp
    ingest/ingest_queue_test.cpp
    ingest/ingester_test.cpp
    meters_test.cpp
    leases/node_leaving_test.cpp
    leases/node_sharing_test.cpp
    leases/node_supervisor_test.cpp
    partition/partition_batch_test.cpp
    partition/partition_careful_test.cpp
    partition/partition_guards_test.cpp
    partition/partition_heir_test.cpp
    partition/partition_large_test.cpp
    partition/partition_outage_test.cpp
    partition/partition_test.cpp
    partition/partition_trials_test.cpp
    partition/partition_updates_test.cpp
    partition/short_outage_test.cpp
    partition/partition_watch_test.cpp
    supervision/pulse_test.cpp
    reader/endpoint_cache_test.cpp
    reader/postponed_rows_test.cpp
    reader/reader_endings_test.cpp
    reader/reader_handover_test.cpp
    reader/reader_outage_test.cpp
    reader/reader_rest_test.cpp
    reader/reader_test.cpp
    settle/settler_test.cpp
  LIBRARIES postrider_actors postrider_test_support CAF::core
  HEADERS <caf/actor_system.hpp> <caf/actor_system_config.hpp> <caf/send.hpp>
    <caf/stateful_actor.hpp> <caf/typed_event_based_actor.hpp>
    <caf/typed_response_promise.hpp>)

postrider_test(engine_test UNITE LABEL pg
  SOURCES engine_test.cpp reader/content_loader_test.cpp
  LIBRARIES postrider_actors postrider_test_support postrider_test_postgres
            PkgConfig::PQXX fmt::fmt)
