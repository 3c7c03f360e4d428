postrider_library(postrider_actors)
target_link_libraries(postrider_actors
  PUBLIC postrider_flags postrider_core postrider_net postrider_store
         postrider_targets postrider_sources
  PRIVATE CAF::core)
postrider_precompile(postrider_actors HEADERS
  <caf/actor_system.hpp> <caf/send.hpp> <caf/stateful_actor.hpp>
  <caf/typed_event_based_actor.hpp> <caf/typed_response_promise.hpp>)
postrider_failpoints(postrider_actors
  breaker/breaker.cpp breaker/health_store.cpp workers/http_worker.cpp ingest/ingest_store.cpp ingest/ingester.cpp
  maintenance/janitor.cpp leases/lease_store.cpp reader/listener.cpp leases/node_supervisor.cpp partition/partition.cpp
  partition/slow_requests.cpp partition/payload_store.cpp partition/request_sender.cpp
  query/query_store.cpp reader/content_loader.cpp reader/read_store.cpp
  reader/reader.cpp reader/reader_questions.cpp
  maintenance/replay_store.cpp supervision/root_supervisor.cpp maintenance/sampler.cpp settle/settle_store.cpp settle/settler.cpp
  settle/tally_store.cpp)
postrider_unite(postrider_actors)
