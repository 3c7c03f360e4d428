#pragma once

#include "actors/engine.hpp"
#include "config/config.hpp"
#include "core/http/address.hpp"
#include "core/retention.hpp"

namespace postrider::app {

/// Throws `std::runtime_error` for a text that is not in CIDR notation.
std::vector<ip_network> parse_networks(const std::vector<std::string>& texts);

/// The guard that the configuration describes, which knows where this node and
/// its database listen. Its networks were judged when it was read.
address_guard make_guard(const config::config& from);

/// The `User-Agent` of requests to endpoints.
std::string user_agent_of(const config::config& from);

retention_rules retention_of(const config::retention_config& from);

/// What the engine is to go by until the next reload.
actors::live_options live_options(const config::config& from);

/// How long something may stand still before the node gives its leases up.
std::chrono::milliseconds stalled_after(const config::delivery_config& from);

/// All of it.
actors::engine_options
engine_options(const config::config& from, actors::log_sink log,
               std::shared_ptr<tracing::tracer> tracer = {});

} // namespace postrider::app
