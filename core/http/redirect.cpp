#include "core/http/redirect.hpp"

#include "core/http/header_names.hpp"

namespace postrider {

namespace {

constexpr std::string_view redirect_opening = "the redirect to \"";
constexpr std::string_view redirect_closing = "\" was not followed";

bool is_redirect_status(std::optional<int> status) {
  return status >= 300 && status <= 399;
}

std::string mask_userinfo(std::string_view location) {
  std::string out{location};
  const auto slashes = location.find("//");
  if (slashes == std::string_view::npos
      || location.find_first_of("/?#") != slashes)
    return out;
  const auto first = slashes + 2;
  const auto authority =
      location.substr(first, location.find_first_of("/?#", first) - first);
  if (const auto at = authority.rfind('@'); at != std::string_view::npos)
    out.replace(first, at, masked_value);
  return out;
}

std::string shown_location(std::string_view location) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string out;
  for (const char c : mask_userinfo(location)) {
    const auto byte = static_cast<unsigned char>(c);
    const bool plain = byte > ' ' && byte < 0x7f && c != '"';
    if (out.size() + (plain ? 1 : 3) > max_shown_location)
      return out + "...";
    if (plain)
      out += c;
    else
      out += {'%', digits[byte / 16U], digits[byte % 16U]};
  }
  return out;
}

/// Empty unless it is a redirect with a target.
std::string redirect_detail(const attempt_result& result) {
  if (!is_redirect_status(result.status))
    return {};
  const auto location = find_header(result.headers, "location").value_or("");
  if (location.empty())
    return {};
  return std::string{redirect_opening}
      .append(shown_location(location))
      .append(redirect_closing);
}

} // namespace

std::string failure_detail(const attempt_result& result) {
  auto redirect = redirect_detail(result);
  return redirect.empty() ? result.detail : redirect;
}

std::string stored_response(const attempt_result& result) {
  if (!result.status)
    return result.detail;
  const auto redirect = redirect_detail(result);
  return redirect.empty() ? result.body_excerpt
                          : redirect + '\n' + result.body_excerpt;
}

response_parts split_stored_response(std::optional<int> status,
                                     std::string_view stored) {
  if (!status)
    return {stored, {}};
  const auto line = stored.substr(0, stored.find('\n'));
  if (is_redirect_status(status) && line.size() < stored.size()
      && line.starts_with(redirect_opening) && line.ends_with(redirect_closing))
    return {line, stored.substr(line.size() + 1)};
  return {{}, stored};
}

} // namespace postrider
