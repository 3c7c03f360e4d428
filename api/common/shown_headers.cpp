#include "api/common/shown_headers.hpp"

#include "core/http/header_names.hpp"

#include <algorithm>

namespace postrider::api {

std::vector<header> split_header_lines(const header_lines& lines) {
  std::vector<header> out;
  for (auto rest = lines.text(); !rest.empty();) {
    const auto line = rest.substr(0, rest.find('\r'));
    rest.remove_prefix(line.size() + 2);
    const auto colon = line.find(':');
    out.push_back({std::string{line.substr(0, colon)},
                   std::string{line.substr(colon + 2)}});
  }
  return out;
}

std::vector<header> with_secrets_masked(std::vector<header> headers) {
  for (auto& field : headers)
    if (is_secret_header(field.name))
      field.value = masked_value;
  return headers;
}

void write_request_headers(json_writer& out, std::vector<header> headers) {
  std::vector<header> joined;
  for (auto& field : headers) {
    const auto earlier = std::ranges::find_if(joined, [&](const header& other) {
      return same_header_name(other.name, field.name);
    });
    if (earlier == joined.end())
      joined.push_back(std::move(field));
    else
      earlier->value += ", " + field.value;
  }
  out.key("headers").begin_object();
  for (const auto& [name, value] : joined)
    out.key(name).string(value);
  out.end_object();
}

} // namespace postrider::api
