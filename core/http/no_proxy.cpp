#include "core/http/no_proxy.hpp"

#include "core/http/url.hpp"

#include <algorithm>

namespace postrider {

namespace {

bool is_within(std::string_view host, std::string_view domain) {
  return host.ends_with(domain)
         && (host.size() == domain.size()
             || host[host.size() - domain.size() - 1] == '.');
}

bool has_port(const no_proxy_entry& entry, std::uint16_t port) {
  return entry.port == 0 || entry.port == port;
}

} // namespace

std::optional<no_proxy_entry> parse_no_proxy_entry(std::string_view text) {
  if (text == "*")
    return no_proxy_entry{};
  if (const auto network = parse_network(text))
    return no_proxy_entry{network, {}, 0};
  const bool is_suffix = text.starts_with("*.") || text.starts_with('.');
  if (is_suffix)
    text.remove_prefix(text.find('.') + 1);
  // The URL parser gives a host the spelling that it has in endpoints.
  const auto parsed = parse_url("http://" + std::string{text});
  const auto* where = std::get_if<url>(&parsed);
  if (!where || text.find_first_of("/?") != std::string_view::npos
      || (is_suffix && where->literal))
    return std::nullopt;
  no_proxy_entry entry;
  if (where->literal)
    entry.network = parse_network(where->host);
  else
    entry.domain = where->host;
  if (text.find(':') != std::string_view::npos && !text.ends_with(']'))
    entry.port = where->port;
  return entry;
}

bool exempts(const no_proxy_list& list, std::string_view host,
             std::uint16_t port) {
  return std::ranges::any_of(list, [&](const no_proxy_entry& each) {
    return !each.network && has_port(each, port)
           && (each.domain.empty() || is_within(host, each.domain));
  });
}

bool exempts(const no_proxy_list& list, const ip_address& address,
             std::uint16_t port) {
  return std::ranges::any_of(list, [&](const no_proxy_entry& each) {
    return each.network && has_port(each, port)
           && each.network->contains(address);
  });
}

} // namespace postrider
