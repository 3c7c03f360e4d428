postrider_test(actors_test UNITE LABEL unit
  SOURCES
    breaker_test.cpp breaker_trial_test.cpp breaker_limits_test.cpp
    flight_board_test.cpp
    http_worker_test.cpp
    ingester_test.cpp
    meters_test.cpp
    node_leaving_test.cpp
    node_supervisor_test.cpp
    partition_careful_test.cpp
    partition_guards_test.cpp
    partition_heir_test.cpp
    partition_outage_test.cpp
    partition_test.cpp
    partition_trials_test.cpp
    partition_watch_test.cpp
    pulse_test.cpp
    reader_handover_test.cpp
    reader_outage_test.cpp
    reader_test.cpp
    settler_test.cpp
  LIBRARIES postrider_actors postrider_test_support CAF::core
  HEADERS <caf/actor_system.hpp> <caf/actor_system_config.hpp> <caf/send.hpp>
    <caf/stateful_actor.hpp> <caf/typed_event_based_actor.hpp>
    <caf/typed_response_promise.hpp>)

postrider_test(engine_test UNITE LABEL pg
  SOURCES engine_test.cpp
  LIBRARIES postrider_actors postrider_test_support postrider_test_postgres
            PkgConfig::PQXX fmt::fmt)
