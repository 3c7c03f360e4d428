#include "targets/stream_key.hpp"

#include "core/http/header_names.hpp"
#include "core/json/json_pointer.hpp"
#include "core/public_id.hpp"

namespace postrider::targets {

namespace {

std::string selected_key(std::string_view source, const event_content& event) {
  constexpr std::string_view by_header = "header:";
  constexpr std::string_view by_json = "json:";
  if (source == "event")
    return event.ordering_key;
  if (source.starts_with(by_json))
    return text_at_pointer(*event.payload, source.substr(by_json.size()));
  if (source.starts_with(by_header))
    for (const auto& [name, value] : event.headers)
      if (same_header_name(name, source.substr(by_header.size())))
        return value;
  return {};
}

} // namespace

std::string stream_key(const endpoint& to, const event_content& event) {
  auto key = selected_key(to.broker->ordering_key, event);
  if (key.empty() && to.order != ordering::none)
    return endpoint_public_id(to.public_id);
  return key;
}

} // namespace postrider::targets
