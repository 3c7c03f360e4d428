#include "core/http/client_address.hpp"

#include "core/ascii.hpp"

#include <algorithm>

namespace postrider {

namespace {

bool is_ipv4_mapped(const ip_address& address) {
  constexpr std::array<std::uint8_t, 12> prefix{0, 0, 0, 0, 0,    0,
                                                0, 0, 0, 0, 0xff, 0xff};
  return std::equal(prefix.begin(), prefix.end(), address.bytes.begin());
}

std::optional<ip_address> parse_without_port(std::string_view text) {
  if (text.starts_with('[') && text.ends_with(']'))
    text = text.substr(1, text.size() - 2);
  if (const auto zone = text.find('%'); text.find(':') < zone)
    text = text.substr(0, zone);
  auto address = parse_ip(text);
  if (address)
    address->v4 = is_ipv4_mapped(*address);
  return address;
}

} // namespace

std::optional<ip_address> parse_client_address(std::string_view text) {
  if (text.size() >= 2 && text.starts_with('"') && text.ends_with('"'))
    text = text.substr(1, text.size() - 2);
  if (const auto address = parse_without_port(text))
    return address;
  const auto colon = text.find_last_not_of("0123456789");
  if (colon == text.npos || text[colon] != ':' || colon + 1 == text.size())
    return std::nullopt;
  return parse_without_port(text.substr(0, colon));
}

bool is_trusted_proxy(const ip_address& address,
                      std::span<const ip_network> proxies) {
  return std::ranges::any_of(proxies, [&](ip_network network) {
    if (network.prefix >= 96 && is_ipv4_mapped(network.base)) {
      network.base.v4 = true;
      network.prefix -= 96;
    }
    return network.contains(address);
  });
}

ip_address client_address(ip_address peer, std::span<const header> headers,
                          std::span<const ip_network> proxies) {
  for (auto field = headers.rbegin(); field != headers.rend(); ++field) {
    if (!same_header_name(field->name, "x-forwarded-for"))
      continue;
    for (std::string_view list = field->value; !list.empty();) {
      const auto comma = list.rfind(',');
      const auto entry =
          trim(comma == list.npos ? list : list.substr(comma + 1));
      list = list.substr(0, comma == list.npos ? 0 : comma);
      if (entry.empty())
        continue;
      const auto reported = parse_client_address(entry);
      if (!reported || !is_trusted_proxy(peer, proxies))
        return peer;
      peer = *reported;
    }
  }
  return peer;
}

std::string client_network(ip_address address) {
  if (!address.v4)
    std::fill(address.bytes.begin() + 8, address.bytes.end(), std::uint8_t{0});
  return to_string(address);
}

} // namespace postrider
