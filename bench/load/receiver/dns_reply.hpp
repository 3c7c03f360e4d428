#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace postrider::app {

using ipv4_bytes = std::array<std::uint8_t, 4>;
/// Takes the first label of a name. Empty: the name has no address.
using address_lookup =
    std::function<std::optional<ipv4_bytes>(std::string_view label)>;

/// The reply to a DNS query (RFC 1035), with a TTL of 0. Only a question of
/// type A is looked up; any other gets a reply without records. Empty if the
/// query is malformed.
std::string dns_reply(std::string_view query, const address_lookup& look_up);

} // namespace postrider::app
