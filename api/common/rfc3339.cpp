#include "api/common/rfc3339.hpp"

#include "core/timestamp.hpp"

namespace postrider::api {

std::string to_rfc3339(time_ms time) {
  return format_time(time);
}

std::optional<time_ms> parse_rfc3339(std::string_view text) {
  return parse_time(text);
}

} // namespace postrider::api
