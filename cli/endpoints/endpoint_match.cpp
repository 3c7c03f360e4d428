#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/whole_input.hpp"

namespace postrider::app {

namespace {

struct match_options : get_options {
  std::string tenant;
  std::string filter;
  std::string endpoint;
};

int try_filter(const match_options& options) {
  if (options.filter.empty() == options.endpoint.empty())
    throw failure{exit_usage, "give either --filter or --endpoint"};
  api::json_writer body;
  body.begin_object().text_if("endpoint", options.endpoint);
  if (!options.filter.empty())
    body.key("filter").raw(json_option("--filter", options.filter));
  auto path = fmt::format("/v1/events/{}/match", path_segment(options.id));
  if (!options.tenant.empty())
    path += "?tenant=" + path_segment(options.tenant);
  api_session api{options};
  const auto result = api.call("POST", path, body.end_object().take());
  print_object(options, result);
  return json_member(result, "matches") == "true" ? exit_done : exit_failed;
}

} // namespace

void add_endpoint_match(CLI::App& endpoints, action& chosen) {
  auto [verb, given] = add_client_command<match_options>(
      endpoints, chosen, "try-filter",
      "Try a filter on a stored event; exits with 1 if it does not match",
      "  postrider endpoints try-filter evt_… --filter @filter.json\n"
      "  postrider endpoints try-filter evt_… --endpoint ep_…",
      try_filter);
  add_id(*verb, given->id, "evt_…, or your own id with --tenant");
  add_tenant_option(*verb, given->tenant);
  verb->add_option("--filter", given->filter,
                   "Event pattern: JSON, @FILE, or -")
      ->type_name("JSON");
  verb->add_option("--endpoint", given->endpoint, "Use this endpoint's filter")
      ->type_name("ID");
}

} // namespace postrider::app
