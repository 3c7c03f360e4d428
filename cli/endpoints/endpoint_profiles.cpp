#include "cli/client/client_command.hpp"
#include "cli/client/problem_text.hpp"

namespace postrider::app {

namespace {

int list_profiles(const client_options& options) {
  api_session api{options};
  const auto body = having("data", api.get("/v1/profiles"));
  if (options.json) {
    fmt::print("{}\n", body);
    return exit_done;
  }
  list_output out{options,
                  {{"NAME", "name"},
                   {"BUILT IN", "built_in"},
                   {"DEFAULT", "default"},
                   {"ORDERING", "fields.ordering"},
                   {"SIGNATURE", "fields.signature"},
                   {"RETRY", "fields.retry"}}};
  for_each_row(body, [&](std::string_view row) { out.add(row); });
  out.finish(false);
  return exit_done;
}

} // namespace

void add_endpoint_profiles(CLI::App& endpoints, action& chosen) {
  add_client_command<client_options>(endpoints, chosen, "profiles",
                                     "List the built-in and declared profiles",
                                     "  postrider endpoints profiles\n"
                                     "  postrider endpoints profiles --json",
                                     list_profiles);
}

} // namespace postrider::app
