# Written at each build, but only when the commit is another.
set(commit "${CMAKE_CURRENT_BINARY_DIR}/commit.cpp")
add_custom_target(postrider_commit BYPRODUCTS "${commit}"
  COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_SOURCE_DIR} -DOUTPUT=${commit}
          -P ${CMAKE_SOURCE_DIR}/cmake/write_commit.cmake
  COMMENT "Looking at the commit" VERBATIM)

add_library(postrider_bench STATIC
  arrival_fault.cpp
  arrival_ledger.cpp
  arrival_pace.cpp
  assertion.cpp
  backlog.cpp
  bench_report.cpp
  bench_stage.cpp
  comeback.cpp
  comparison.cpp
  "${commit}"
  deep.cpp
  deliver.cpp
  e2e.cpp
  fanout.cpp
  http_load.cpp
  idle.cpp
  ingest.cpp
  isolation.cpp
  load_plan.cpp
  load_tally.cpp
  log_histogram.cpp
  machine.cpp
  measured_work.cpp
  meter.cpp
  model_server.cpp
  neighbour.cpp
  node_handle.cpp
  nodes.cpp
  payload.cpp
  process_usage.cpp
  progress.cpp
  realistic.cpp
  realistic_plan.cpp
  realistic_tally.cpp
  receiver_handle.cpp
  receiver_model.cpp
  receiver_process.cpp
  report_json.cpp
  report_text.cpp
  retry_storm.cpp
  run_bench.cpp
  sick.cpp
  skew.cpp
  slow_receiver.cpp
  sql_load.cpp
  stage_judgement.cpp
  steady_load.cpp)
add_dependencies(postrider_bench postrider_commit)
target_link_libraries(postrider_bench
  PUBLIC postrider_app
  PRIVATE nlohmann_json::nlohmann_json fmt::fmt)
postrider_precompile(postrider_bench LIKE postrider_store)
postrider_unite(postrider_bench)
