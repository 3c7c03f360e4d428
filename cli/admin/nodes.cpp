#include "cli/client/client_command.hpp"
#include "cli/client/problem_text.hpp"

namespace postrider::app {

namespace {

int list_nodes(const client_options& options) {
  api_session api{options};
  const auto body = having("data", api.get("/v1/nodes"));
  if (options.json) {
    fmt::print("{}\n", body);
    return exit_done;
  }
  list_output out{options,
                  {{"NAME", "name"},
                   {"STATE", "state"},
                   {"ROLE", "role"},
                   {"LEASES", "leases"},
                   {"SILENT", "silent_seconds"},
                   {"CLOCK", "clock_ahead_seconds"},
                   {"VERSION", "version"},
                   {"STARTED", "started_at"},
                   {"HEARTBEAT", "heartbeat_at"},
                   {"ID", "id"},
                   {"LOAD", "load"}}};
  for_each_row(body, [&](std::string_view row) { out.add(row); });
  out.finish(false);
  return exit_done;
}

} // namespace

void add_nodes(CLI::App& root, action& chosen) {
  add_client_command<client_options>(
      root, chosen, "nodes",
      "List nodes with state, role, leases, heartbeat age in seconds,\n"
      "clock offset from the database and load in attempts per second",
      "  postrider nodes\n"
      "  postrider nodes --json",
      list_nodes);
}

} // namespace postrider::app
