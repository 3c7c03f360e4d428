#pragma once

#include "core/http/address.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider {

/// One entry of a list in the style of NO_PROXY. With neither `network` nor
/// `domain` it matches every host.
struct no_proxy_entry {
  std::optional<ip_network> network;
  std::string domain;     ///< as `url::host`; its subdomains match too
  std::uint16_t port = 0; ///< 0: any
};
using no_proxy_list = std::vector<no_proxy_entry>;

/// Accepts `*`, a CIDR network, or a host name or address with an optional
/// `:port`. A leading `.` or `*.` of a name is ignored.
std::optional<no_proxy_entry> parse_no_proxy_entry(std::string_view text);

/// Whether the list has `*` or a domain that matches `host`.
bool exempts(const no_proxy_list& list, std::string_view host,
             std::uint16_t port);
/// Whether the list has a network that contains `address`.
bool exempts(const no_proxy_list& list, const ip_address& address,
             std::uint16_t port);

} // namespace postrider
