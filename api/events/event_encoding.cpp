#include "api/events/event_encoding.hpp"

#include "api/common/body_text.hpp"
#include "api/events/event_body.hpp"

namespace postrider::api {

namespace {

bool is_native_event(std::string body, std::size_t max_payload) {
  convert_to_utf8(body);
  const auto text = read_json(body);
  const auto* value = std::get_if<json_value>(&text);
  faults found;
  if (value)
    read_event(*value, max_payload, found);
  return value && found.empty();
}

} // namespace

event_encoding encoding_of(const call& request) {
  const auto type = media_type_of(request);
  if (type == "application/cloudevents+json")
    return event_encoding::structured;
  if (type == "application/cloudevents-batch+json")
    return event_encoding::batch;
  if (!has_binary_attributes(request.request.headers)
      || type.starts_with("application/cloudevents")
      || (type == "application/json"
          && is_native_event(request.request.body,
                             request.on->options.max_body)))
    return event_encoding::native;
  return event_encoding::binary;
}

cloud_event_context cloud_context_of(const call& request) {
  return {request.who.tenant.value_or(""), request.on->options.max_body};
}

} // namespace postrider::api
