#include "cli/endpoints/endpoint_preview.hpp"

#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/printable.hpp"
#include "cli/client/whole_input.hpp"
#include "core/json/json_text.hpp"

namespace postrider::app {

namespace {

struct preview_options : get_options {
  std::string tenant;
  std::string request_template;
  std::string endpoint;
};

/// Laid out like an HTTP request.
std::string request_text(std::string_view preview) {
  auto out = json_member(preview, "method") + '\n';
  for (const auto& part :
       members_of(std::get<api::json_value>(api::read_json(preview))))
    if (part.key == "headers" && part.value.kind == api::json_kind::object)
      for (const auto& field : members_of(part.value))
        out += fmt::format("{}: {}\n", field.key,
                           json_member(part.value.text, field.key));
  return out + '\n' + json_member(preview, "body");
}

int show_preview(const preview_options& options) {
  if (options.request_template.empty() && options.endpoint.empty())
    throw failure{exit_usage, "give --template, --endpoint or both"};
  api::json_writer body;
  body.begin_object().text_if("endpoint", options.endpoint);
  if (!options.request_template.empty())
    body.key("template")
        .raw(json_option("--template", options.request_template));
  auto path = fmt::format("/v1/events/{}/preview", path_segment(options.id));
  if (!options.tenant.empty())
    path += "?tenant=" + path_segment(options.tenant);
  api_session api{options};
  const auto result = api.call("POST", path, body.end_object().take());
  if (options.json || json_member(result, "body").empty())
    print_object(options, result);
  else
    fmt::print("{}\n", printable(request_text(result), true));
  return exit_done;
}

} // namespace

void add_endpoint_preview(CLI::App& endpoints, action& chosen) {
  auto [verb, given] = add_client_command<preview_options>(
      endpoints, chosen, "preview",
      "Show the request that a template makes of a stored event",
      "  postrider endpoints preview evt_… --template @template.json\n"
      "  postrider endpoints preview evt_… --endpoint ep_…",
      show_preview);
  add_id(*verb, given->id, "evt_…, or your own id with --tenant");
  add_tenant_option(*verb, given->tenant);
  verb->add_option("--template", given->request_template,
                   "Template: JSON, @FILE, or -")
      ->type_name("JSON");
  verb->add_option("--endpoint", given->endpoint,
                   "Use this endpoint's settings")
      ->type_name("ID");
}

} // namespace postrider::app
