#include "cli/client/client_command.hpp"

namespace postrider::app {

namespace {

struct operation_list : list_options {
  std::string tenant;
  std::string state;
};

std::string path_of_operation(const get_options& options) {
  return "/v1/operations/" + path_segment(options.id);
}

int list_operations(const operation_list& options) {
  query_text query;
  query.add("tenant", options.tenant).add("state", options.state);
  return print_list(options, "/v1/operations" + query.text(),
                    {{"ID", "id"},
                     {"KIND", "kind"},
                     {"STATE", "state"},
                     {"DONE", "done"},
                     {"TOTAL", "total"},
                     {"SKIPPED", "skipped"},
                     {"CREATED", "created_at"},
                     {"ENDED", "ended_at"}});
}

int get_operation(const get_options& options) {
  api_session api{options};
  print_object(options, api.get(path_of_operation(options)));
  return exit_done;
}

int cancel_operation(const get_options& options) {
  api_session api{options};
  print_object(options, api.call("DELETE", path_of_operation(options)));
  return exit_done;
}

} // namespace

void add_operations(CLI::App& root, action& chosen) {
  auto* noun = add_noun(root, "operations",
                        "Manage long-running operations, such as replays");
  auto [listing, list_given] = add_client_command<operation_list>(
      *noun, chosen, "list", "List operations, newest first",
      "  postrider operations list", list_operations);
  add_tenant_option(*listing, list_given->tenant);
  listing->add_option("--state", list_given->state, "Filter by state")
      ->check(one_of({"running", "done", "cancelled", "failed"}))
      ->type_name("STATE");
  add_limit_options(*listing, *list_given);
  auto [getting, get_given] = add_client_command<get_options>(
      *noun, chosen, "get", "Show an operation's progress",
      "  postrider operations get op_…", get_operation);
  add_id(*getting, get_given->id, "Operation ID");
  auto [ending, end_given] = add_client_command<get_options>(
      *noun, chosen, "cancel",
      "Cancel an operation; completed work is not undone",
      "  postrider operations cancel op_…", cancel_operation);
  add_id(*ending, end_given->id, "Operation ID");
}

} // namespace postrider::app
