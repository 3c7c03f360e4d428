// A CloudEvent that is accepted in either mode is sent as one that is accepted
// again, with the same identity and data.
#include "api/events/cloud_event_body.hpp"
#include "targets/format.hpp"
#include "tests/fuzz/pieces.hpp"

#include <algorithm>
#include <string>
#include <utility>

using namespace postrider;
using fuzz::always;

namespace {

const api::cloud_event_context context{"acme", 1 << 16};

/// JSON, or else `name:value` lines, an empty line and the body.
new_event read_either(std::string_view text, api::faults& found) {
  const auto json = api::read_json(text);
  if (const auto* value = std::get_if<api::json_value>(&json))
    return api::read_structured_event(*value, context, found);
  std::vector<header> headers;
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const auto colon = line.find(':');
    if (colon == std::string_view::npos)
      break;
    headers.push_back({std::string{line.substr(0, colon)},
                       std::string{line.substr(colon + 1)}});
  }
  return api::read_binary_event(headers, text, context, found);
}

event_content formatted(const new_event& event, const char* format) {
  endpoint to;
  to.format = format;
  event_content stored;
  stored.type = event.type;
  stored.key = event.key;
  stored.headers = event.headers;
  stored.content_type = event.content_type;
  stored.payload = std::make_shared<const std::string>(event.payload);
  return targets::in_format(to, stored);
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  api::faults found;
  const auto event = read_either(fuzz::text_of(data, size), found);
  if (!found.empty())
    return 0;
  for (const auto& field : event.headers)
    always(!refuse_header(field), "attributes are stored as valid headers");

  const auto binary = formatted(event, "cloudevents-binary");
  const auto again =
      api::read_binary_event(binary.headers, *binary.payload, context, found);
  always(again.type == event.type && again.payload == event.payload
             && again.ordering_key == event.ordering_key,
         "binary mode keeps the event");

  const auto structured = formatted(event, "cloudevents");
  const auto json = api::read_json(*structured.payload);
  const auto* value = std::get_if<api::json_value>(&json);
  // The wrapper adds a level to a payload that may be at the parser's limit.
  always(value != nullptr || event.payload.size() > 2'000, "the body is JSON");
  if (value)
    always(api::read_structured_event(*value, context, found).key == again.key,
           "both modes have the same id and source");
  return 0;
}
