#include "core/notifications/link.hpp"

#include "core/http/url.hpp"
#include "core/text_encoding.hpp"

#include <algorithm>

namespace postrider::mail {

namespace {

constexpr std::string_view tenant_placeholder = "{tenant}";
constexpr std::string_view endpoint_placeholder = "{endpoint}";
constexpr std::size_t max_link_bytes = 2048;

} // namespace

std::optional<std::string> parse_link(std::string_view text,
                                      std::string& into) {
  text = trim_pasted(text);
  const auto sample = expand_link(text, "tenant", "endpoint");
  if (sample.find_first_of("{}") != sample.npos || text.find("${") != text.npos)
    return "may only have the placeholders {tenant} and {endpoint}";
  if (text.size() > max_link_bytes
      || std::ranges::any_of(text, [](unsigned char c) { return c <= ' '; }))
    return "must be a URL of at most 2048 bytes, without spaces";
  const auto parsed = parse_url(sample.substr(0, sample.find('#')));
  if (const auto* fault = std::get_if<url_fault>(&parsed))
    return "is not a URL: " + fault->what;
  into = text;
  return std::nullopt;
}

bool is_link_per_endpoint(std::string_view pattern) {
  return pattern.find(endpoint_placeholder) != pattern.npos;
}

std::string expand_link(std::string_view pattern, std::string_view tenant,
                        std::string_view endpoint) {
  std::string out;
  while (!pattern.empty()) {
    if (pattern.starts_with(tenant_placeholder)) {
      out += tenant;
      pattern.remove_prefix(tenant_placeholder.size());
    } else if (pattern.starts_with(endpoint_placeholder)) {
      out += endpoint;
      pattern.remove_prefix(endpoint_placeholder.size());
    } else {
      out += pattern.front();
      pattern.remove_prefix(1);
    }
  }
  return out;
}

} // namespace postrider::mail
