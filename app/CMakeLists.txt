add_subdirectory(api)

add_library(postrider_app STATIC
  api_client.cpp
  child.cpp
  client/api_session.cpp
  client/confirm.cpp
  client/follow_operation.cpp
  client/node_settings.cpp
  client/output.cpp
  client/problem_text.cpp
  client/recent_attempts.cpp
  client/time_argument.cpp
  client/work_progress.cpp
  cluster_files.cpp
  connect_check.cpp
  delay_line.cpp
  delivery_ledger.cpp
  dev/demo_event.cpp
  dev/demo_screen.cpp
  dev/demo_setup.cpp
  dev/demo_traffic.cpp
  dev/dev.cpp
  dev/hard_stop.cpp
  doctor/database.cpp
  doctor/machine.cpp
  embedded_postgres.cpp
  engine_settings.cpp
  first_key.cpp
  forwarder.cpp
  json_text.cpp
  key_change.cpp
  latency.cpp
  line_limit.cpp
  local_keys.cpp
  log.cpp
  log_line.cpp
  log_writer.cpp
  metrics/api_families.cpp
  metrics/attempt_families.cpp
  metrics/backlog_families.cpp
  metrics/health_families.cpp
  metrics/client_families.cpp
  metrics/delivery_families.cpp
  metrics/exporter.cpp
  metrics/ingest_families.cpp
  metrics/loop_families.cpp
  metrics/node_families.cpp
  metrics/page.cpp
  metrics/process_families.cpp
  metrics/store_families.cpp
  node.cpp
  node_config.cpp
  notifier.cpp
  printable.cpp
  readiness.cpp
  receiver.cpp
  reload_signal.cpp
  reloader.cpp
  run_node.cpp
  secret_file.cpp
  server_settings.cpp
  stop_signals.cpp
  unix_user.cpp
  version.cpp
  vitals.cpp
  watchdog.cpp
  whole_input.cpp
  work_folder.cpp)
target_link_libraries(postrider_app
  PUBLIC postrider_flags postrider_api postrider_actors postrider_net
         postrider_store postrider_config postrider_core
  PRIVATE fmt::fmt PkgConfig::PROMETHEUS)
postrider_precompile(postrider_app LIKE postrider_store)
postrider_unite(postrider_app)
set_source_files_properties(version.cpp PROPERTIES
  COMPILE_DEFINITIONS POSTRIDER_VERSION="${PROJECT_VERSION}")

add_subdirectory(bench)

add_executable(postrider
  bench/node_process.cpp
  commands/arrival_text.cpp
  commands/attempts.cpp commands/audit_log.cpp
  commands/bench.cpp
  commands/bench_extremes.cpp
  commands/bench_isolation.cpp
  commands/bench_options.cpp
  commands/bench_parts.cpp
  commands/bench_realistic.cpp
  commands/check_config.cpp
  commands/client_command.cpp
  commands/completion.cpp
  commands/completion_text.cpp
  commands/completion_words.cpp
  commands/config.cpp
  commands/config_client.cpp
  commands/dead_letters.cpp
  commands/deliveries.cpp
  commands/dev.cpp
  commands/doctor.cpp
  commands/endpoint_changes.cpp
  commands/endpoint_health.cpp
  commands/endpoint_sample.cpp
  commands/endpoint_secret.cpp
  commands/endpoints.cpp
  commands/event_type_check.cpp
  commands/event_types.cpp
  commands/events.cpp
  commands/drain.cpp
  commands/explain.cpp
  commands/fish_completion.cpp
  commands/health.cpp
  commands/keys.cpp
  commands/listen.cpp
  commands/manual.cpp
  commands/migrate.cpp
  commands/nodes.cpp
  commands/operations.cpp
  commands/options.cpp
  commands/registration.cpp
  commands/replay.cpp
  commands/secrets.cpp
  commands/send.cpp
  commands/result_filter.cpp
  commands/send_lines.cpp
  commands/send_repeatedly.cpp
  commands/send_wait.cpp
  commands/serve.cpp
  commands/sign.cpp
  commands/signing_secret.cpp
  commands/stats.cpp
  commands/tail.cpp
  commands/tenants.cpp
  commands/tree.cpp
  commands/version.cpp
  main.cpp)
target_link_libraries(postrider PRIVATE postrider_bench postrider_app
  fmt::fmt)
if(TARGET PkgConfig::JEMALLOC)
  target_link_libraries(postrider PRIVATE PkgConfig::JEMALLOC)
  target_sources(postrider PRIVATE allocator.cpp)
endif()
postrider_precompile(postrider HEADERS <CLI/CLI.hpp> <fmt/format.h>)
postrider_unite(postrider BATCH 12)
