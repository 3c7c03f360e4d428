#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace postrider::api {

struct json_scan_error {
  std::size_t offset = 0;
  bool is_too_deep = false;
};

/// Checks the syntax that `read_json` accepts, except for UTF-8. It is slower
/// than simdjson, but needs no memory for each value.
std::optional<json_scan_error> scan_json(const std::string& text);

} // namespace postrider::api
