#pragma once

#include "config/tracing.hpp"
#include "net/http_client.hpp"

#include <memory>
#include <optional>
#include <vector>

namespace postrider::app {

/// Where spans go and how to connect there.
struct collector {
  config::tracing_settings settings;
  net::http_client_options client;
  /// Holds the client certificate; null without one.
  std::shared_ptr<const endpoint_extras> extras;
};

/// Reads the `OTEL_*` variables and the files that they name. Nothing if
/// tracing is off, which an unusable file also causes.
std::optional<collector> find_collector(const config::environment& variables,
                                        std::vector<config::fault>& warnings);

} // namespace postrider::app
