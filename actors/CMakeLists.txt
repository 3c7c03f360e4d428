add_library(postrider_actors STATIC
  attempt_inbox.cpp
  attempt_log.cpp
  breaker.cpp
  breaker/probes.cpp
  breaker/results.cpp
  breaker_record.cpp
  cleaner.cpp
  ending.cpp
  endpoint_cache.cpp
  engine.cpp
  flight_board.cpp
  health_store.cpp
  http_worker.cpp
  ingest_inbox.cpp
  ingest_store.cpp
  ingester.cpp
  janitor.cpp
  keeper.cpp
  lease_store.cpp
  listener.cpp
  live_options.cpp
  loop_unit.cpp
  meters.cpp
  node_drivers.cpp
  node_leases.cpp
  node_leaving.cpp
  node_supervisor.cpp
  outcome_box.cpp
  partition.cpp
  partition/bottlenecks.cpp
  partition/health_reports.cpp
  partition_careful.cpp
  partition_guards.cpp
  partition_heir.cpp
  partition_limits.cpp
  partition_outcomes.cpp
  partition_watch.cpp
  progress.cpp
  pulse.cpp
  query_store.cpp
  question_inbox.cpp
  read_store.cpp
  reader.cpp
  reader_order.cpp
  reader_questions.cpp
  recent_events.cpp
  replay_store.cpp
  root_supervisor.cpp
  sampler.cpp
  settle_store.cpp
  settler.cpp
  tally_board.cpp
  tally_store.cpp)
target_link_libraries(postrider_actors
  PUBLIC postrider_flags postrider_core postrider_net postrider_store
  PRIVATE CAF::core)
postrider_precompile(postrider_actors HEADERS
  <caf/actor_system.hpp> <caf/send.hpp> <caf/stateful_actor.hpp>
  <caf/typed_event_based_actor.hpp> <caf/typed_response_promise.hpp>)
postrider_failpoints(postrider_actors
  breaker.cpp health_store.cpp http_worker.cpp ingest_store.cpp ingester.cpp
  janitor.cpp lease_store.cpp listener.cpp node_supervisor.cpp partition.cpp
  query_store.cpp read_store.cpp reader.cpp reader_questions.cpp
  replay_store.cpp root_supervisor.cpp sampler.cpp settle_store.cpp settler.cpp
  tally_store.cpp)
postrider_unite(postrider_actors)
