#pragma once

#include "core/attempt.hpp"

#include <optional>
#include <string>
#include <vector>

namespace postrider::net::client {

/// An error response of the forward proxy itself. Rejected credentials are our
/// `proxy_failure`. A host that the proxy cannot or may not reach is the
/// endpoint's `connect_failed`, so that one endpoint does not look like an
/// outage of all.
struct proxy_refusal {
  attempt_error error = attempt_error::connect_failed;
  std::string detail;
};

/// For a response to CONNECT that opens no tunnel. `status` is 0 if it had
/// none.
proxy_refusal tunnel_refusal(int status, const std::vector<header>& headers);

/// For the response to a request in absolute form. Empty if it counts as the
/// receiver's, which includes the error pages of proxies that do not mark them.
std::optional<proxy_refusal>
forwarding_refusal(int status, const std::vector<header>& headers);

} // namespace postrider::net::client
