#include "net/client/proxy_refusal.hpp"

#include <algorithm>

namespace postrider::net::client {

namespace {

constexpr int unauthorized = 401; // Tinyproxy's status for a wrong password
constexpr int proxy_authentication_required = 407;
constexpr std::size_t max_reason = 40;

/// Smokescreen denies a host with 407.
bool is_from_smokescreen(const std::vector<header>& headers) {
  return find_header(headers, "x-smokescreen-error").has_value();
}

bool is_error_page(const std::vector<header>& headers) {
  return find_header(headers, "x-squid-error") || is_from_smokescreen(headers)
         || find_header(headers, "server")
                .value_or("")
                .starts_with("tinyproxy");
}

/// A proxy removes a receiver's challenge, and usually adds one of the others.
bool may_be_relayed(const std::vector<header>& headers) {
  return !find_header(headers, "proxy-authenticate")
         && (find_header(headers, "via") || find_header(headers, "x-cache")
             || find_header(headers, "cache-status"));
}

/// Tenants read this, so it has at most Squid's name for the error. The rest of
/// an error page can show internal hosts.
std::string describe(int status, const std::vector<header>& headers) {
  if (status == 0)
    return "invalid response from the proxy";
  auto reason = find_header(headers, "x-squid-error").value_or("");
  reason = reason.substr(
      0, std::min(reason.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_"),
                  max_reason));
  auto text = "the proxy returned " + std::to_string(status);
  if (!reason.empty())
    text.append(" (").append(reason).append(")");
  return text;
}

} // namespace

proxy_refusal tunnel_refusal(int status, const std::vector<header>& headers) {
  const bool wants_login =
      (status == proxy_authentication_required || status == unauthorized)
      && !is_from_smokescreen(headers);
  return {wants_login ? attempt_error::proxy_failure
                      : attempt_error::connect_failed,
          describe(status, headers)};
}

std::optional<proxy_refusal>
forwarding_refusal(int status, const std::vector<header>& headers) {
  if (status < 400)
    return std::nullopt;
  const bool is_page = is_error_page(headers);
  if (!may_be_relayed(headers)
      && (is_page || status == proxy_authentication_required))
    return tunnel_refusal(status, headers);
  // A receiver can imitate a page, but must not cause a `proxy_failure`.
  if (is_page)
    return proxy_refusal{.detail = describe(status, headers)};
  return std::nullopt;
}

} // namespace postrider::net::client
