#include "core/batch_limits.hpp"

#include "core/json/json_text.hpp"
#include "core/json/json_writer.hpp"

#include <algorithm>
#include <charconv>

namespace postrider {

std::string format_batch(const batch_limits& limits) {
  api::json_writer out;
  out.begin_object();
  out.key("max_events").number(limits.max_events);
  out.key("max_bytes").number(limits.max_bytes);
  out.key("max_wait_ms").number(limits.max_wait.count());
  return out.end_object().take();
}

std::optional<batch_limits> parse_batch(std::string_view json) {
  if (json.empty())
    return std::nullopt;
  const auto parsed = api::read_json(json);
  const auto* object = std::get_if<api::json_value>(&parsed);
  if (!object || object->kind != api::json_kind::object)
    return std::nullopt;
  batch_limits out;
  for (const auto& [name, value] : api::members_of(*object)) {
    int number = 0;
    const auto* first = value.text.data();
    if (std::from_chars(first, first + value.text.size(), number).ec
        != std::errc{})
      continue;
    if (name == "max_events")
      out.max_events = std::clamp(number, 1, batch_limits::max_events_limit);
    else if (name == "max_bytes")
      out.max_bytes = std::clamp(number, batch_limits::min_bytes_limit,
                                 batch_limits::max_bytes_limit);
    else if (name == "max_wait_ms")
      out.max_wait = std::chrono::milliseconds{
          std::clamp(number, 0, batch_limits::max_wait_ms_limit)};
  }
  return out;
}

} // namespace postrider
