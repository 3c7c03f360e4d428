#include "cli/client/client_command.hpp"

namespace postrider::app {

namespace {

int cancel_operation(const get_options& options) {
  api_session api{options};
  print_object(options, api.call("DELETE",
                                 "/v1/operations/" + path_segment(options.id)));
  return exit_done;
}

} // namespace

void add_operations(CLI::App& root, action& chosen) {
  auto* noun = add_noun(root, "operations",
                        "Manage long-running operations, such as replays");
  add_list_command(*noun, chosen, "list", "List operations, newest first",
                   "  postrider operations list", "/v1/operations",
                   {{"ID", "id"},
                    {"KIND", "kind"},
                    {"STATE", "state"},
                    {"DONE", "done"},
                    {"TOTAL", "total"},
                    {"SKIPPED", "skipped"},
                    {"CREATED", "created_at"},
                    {"ENDED", "ended_at"}},
                   {tenant_list_filter,
                    {"state",
                     "STATE",
                     "Filter by state",
                     {"running", "done", "cancelled", "failed"}}});
  add_get_command(*noun, chosen, "get", "Show an operation's progress",
                  "  postrider operations get op_…", "/v1/operations/{}",
                  "Operation ID");
  auto [ending, end_given] = add_client_command<get_options>(
      *noun, chosen, "cancel",
      "Cancel an operation; completed work is not undone",
      "  postrider operations cancel op_…", cancel_operation);
  add_id(*ending, end_given->id, "Operation ID");
}

} // namespace postrider::app
