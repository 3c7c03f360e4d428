#pragma once

#include "core/attempt.hpp"
#include "core/http/address.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace postrider::net::client {

struct lookup_result {
  std::vector<ip_address> addresses; ///< at most 16, in the order to try them
  std::string fault;                 ///< why there is none
  /// Without addresses: `dns_failure`, `dns_unavailable` or `local_resources`.
  attempt_error error = attempt_error::dns_failure;
  /// The lowest TTL in the response, CNAMEs included; 0 for the hosts file.
  std::chrono::seconds ttl{0};
};

} // namespace postrider::net::client
