add_library(postrider_actors STATIC
  partition/attempt_inbox.cpp
  partition/attempt_log.cpp
  breaker/breaker.cpp
  breaker/probes.cpp
  breaker/results.cpp
  breaker/breaker_record.cpp
  maintenance/cleaner.cpp
  supervision/ending.cpp
  reader/endpoint_cache.cpp
  engine.cpp
  partition/flight_board.cpp
  breaker/health_store.cpp
  workers/http_worker.cpp
  ingest/ingest_inbox.cpp
  ingest/ingest_store.cpp
  ingest/ingester.cpp
  maintenance/janitor.cpp
  keeper.cpp
  leases/lease_store.cpp
  reader/listener.cpp
  live_options.cpp
  workers/loop_unit.cpp
  meters.cpp
  leases/node_drivers.cpp
  leases/node_leases.cpp
  leases/node_leaving.cpp
  leases/node_supervisor.cpp
  settle/outcome_box.cpp
  partition/partition.cpp
  partition/bottlenecks.cpp
  partition/health_reports.cpp
  partition/partition_careful.cpp
  partition/partition_guards.cpp
  partition/partition_heir.cpp
  partition/partition_limits.cpp
  partition/partition_outcomes.cpp
  partition/partition_watch.cpp
  supervision/progress.cpp
  supervision/pulse.cpp
  query/query_store.cpp
  query/question_inbox.cpp
  reader/read_store.cpp
  reader/reader.cpp
  reader/reader_order.cpp
  reader/reader_questions.cpp
  reader/recent_events.cpp
  maintenance/replay_store.cpp
  supervision/root_supervisor.cpp
  maintenance/sampler.cpp
  settle/settle_store.cpp
  settle/settler.cpp
  settle/tally_board.cpp
  settle/tally_store.cpp)
target_link_libraries(postrider_actors
  PUBLIC postrider_flags postrider_core postrider_net postrider_store
  PRIVATE CAF::core)
postrider_precompile(postrider_actors HEADERS
  <caf/actor_system.hpp> <caf/send.hpp> <caf/stateful_actor.hpp>
  <caf/typed_event_based_actor.hpp> <caf/typed_response_promise.hpp>)
postrider_failpoints(postrider_actors
  breaker/breaker.cpp breaker/health_store.cpp workers/http_worker.cpp ingest/ingest_store.cpp ingest/ingester.cpp
  maintenance/janitor.cpp leases/lease_store.cpp reader/listener.cpp leases/node_supervisor.cpp partition/partition.cpp
  query/query_store.cpp reader/read_store.cpp reader/reader.cpp reader/reader_questions.cpp
  maintenance/replay_store.cpp supervision/root_supervisor.cpp maintenance/sampler.cpp settle/settle_store.cpp settle/settler.cpp
  settle/tally_store.cpp)
postrider_unite(postrider_actors)
