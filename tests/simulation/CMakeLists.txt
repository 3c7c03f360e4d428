postrider_test(simulation_test UNITE LABEL simulation
  SOURCES
    fleet.cpp
    mischief.cpp
    model_health.cpp
    model_leases.cpp
    model_network.cpp
    model_outcomes.cpp
    model_publish.cpp
    model_reads.cpp
    model_stores.cpp
    plan.cpp
    producers.cpp
    sim_node.cpp
    simulation.cpp
    simulation_test.cpp
    store_link.cpp
    traffic_run.cpp
    receivers_test.cpp
  LIBRARIES postrider_actors postrider_ledgers CAF::core fmt::fmt
  HEADERS <caf/actor_system.hpp> <caf/actor_system_config.hpp> <caf/send.hpp>
    <caf/stateful_actor.hpp> <caf/typed_event_based_actor.hpp>
    <caf/typed_response_promise.hpp>)
# Thousands of runs: worth the optimizer's time.
target_compile_options(simulation_test PRIVATE -O1)
