#include "cli/events/line_defaults.hpp"

#include "cli/client/failure.hpp"
#include "cli/client/json_text.hpp"
#include "cli/options.hpp"
#include "core/json/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::app {

line_defaults::line_defaults(const send_options& options) : options_{options} {
  if (!options.id.empty())
    throw failure{
        exit_usage,
        "--id cannot be used with --ndjson: give each line its own \"id\""};
  const auto add = [&](const char* option, const char* name,
                       const std::string& value) {
    if (!value.empty())
      fields_.push_back(
          {option, name, fmt::format("\"{}\":{}", name, json_quote(value))});
  };
  add("--tenant", "tenant", options.tenant);
  add("type", "type", options.type);
  add("--ordering-key", "ordering_key", options.ordering_key);
  add("--deliver-at", "deliver_at", options.deliver_at);
  add("--expires-at", "expires_at", options.expires_at);
  add("--payload-lifetime", "payload_lifetime", options.payload_lifetime);
  add("--content-type", "content_type", options.content_type);
  if (!options.endpoints.empty())
    fields_.push_back(
        {"--endpoint", "endpoint_ids", endpoint_ids_field(options)});
  if (options.given.contains("--data"))
    fields_.push_back({"--data", "payload", payload_field(options)});
}

std::string line_defaults::complete(std::string_view line,
                                    std::uint64_t number) {
  const auto read = api::read_json(line);
  const auto* event = std::get_if<api::json_value>(&read);
  if (!event || event->kind != api::json_kind::object) {
    auto reason =
        event ? R"(expected {"type": …, "payload": …})" : json_fault(line);
    if (line.find('\r') != std::string_view::npos)
      reason += "; lines must end in LF or CRLF, not CR";
    else if (line.starts_with('[') || line == "{")
      reason += "; NDJSON has one whole event per line (convert with jq -c)";
    throw failure{exit_usage,
                  fmt::format("--ndjson: line {} is not a JSON object: {}",
                              number, reason)};
  }
  const auto members = api::members_of(*event);
  std::string added;
  for (auto& fallback : fields_) {
    const auto own =
        std::find_if(members.begin(), members.end(), [&](const auto& member) {
          return member.key == fallback.name
                 || member.key == fallback.name + "_base64";
        });
    if (own == members.end())
      added += fallback.json + ',';
    fallback.used =
        fallback.used || own == members.end()
        || fallback.json == fmt::format("\"{}\":{}", own->key, own->value.text);
  }
  if (members.empty() && !added.empty())
    added.pop_back();
  return fmt::format("{{{}{}", added, event->text.substr(1));
}

void line_defaults::warn_of_unused() const {
  for (const auto& fallback : fields_)
    if (!fallback.used && options_.given.contains(fallback.option))
      print_warning(fmt::format(
          "{} had no effect: every line of --ndjson has its own \"{}\"",
          fallback.option, fallback.name));
}

} // namespace postrider::app
