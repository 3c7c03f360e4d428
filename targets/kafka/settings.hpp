#pragma once

#include "net/http_client.hpp"
#include "targets/target.hpp"

#include <chrono>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace postrider::targets::kafka {

/// The most that one producer holds, in records and in bytes, and the share of
/// the bytes that one topic may take. Payloads are referenced, not copied.
inline constexpr std::size_t max_queued_records = 100'000;
inline constexpr std::size_t max_queued_bytes = 256 * 1024 * 1024;
inline constexpr std::size_t max_topic_bytes = max_queued_bytes / 4;

/// For librdkafka. Holds secrets: never log it.
using property_list = std::vector<std::pair<const char*, std::string>>;

/// The node's settings as one worker sees them.
struct node_settings {
  std::shared_ptr<const net::http_client_options> options;
  /// Until the first reload each worker has its own, equal `options`.
  bool reloaded = false;
  std::weak_ptr<const net::http_client> loop;

  bool is_outdated() const;
};

/// What a producer is created from.
struct producer_settings {
  endpoint_ptr to; ///< the first endpoint that needed it; any topic may follow
  std::chrono::milliseconds connect_timeout;
  std::chrono::milliseconds timeout;
  node_settings node;
  std::string token_file = {}; ///< of its grant, if it has one

  bool can_share_with(const producer_settings& other) const;
  property_list properties() const;
};

std::string sasl_mechanism(const broker_settings& settings);

/// Adds the servers, TLS and SASL. `extras` may be null.
void add_connection_properties(const broker_settings& broker,
                               const std::string& ca_file,
                               const endpoint_extras* extras,
                               property_list& out);

} // namespace postrider::targets::kafka
