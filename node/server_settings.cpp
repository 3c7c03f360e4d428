#include "node/server_settings.hpp"

#include "node/engine_settings.hpp"

#include <algorithm>
#include <thread>
#include <utility>

namespace postrider::app {

api::api_options api_options(const config::config& from,
                             std::shared_ptr<api::api_meters> meters) {
  return {from.api.key,
          from.api.max_batch,
          from.api.max_body,
          make_guard(from),
          std::move(meters),
          from.delivery.header_prefix,
          from.limits.tenant_ingest_rate,
          static_cast<std::int64_t>(from.limits.tenant_daily_bytes),
          {static_cast<int>(from.limits.tenant_endpoints),
           static_cast<int>(from.limits.tenant_keys)}};
}

// A batch of small events may be larger than one event; base64 and the envelope
// around a payload take their part.
std::size_t request_limit(const config::config& from) {
  return std::max<std::size_t>(from.api.max_body * 16, 1 << 20);
}

std::size_t api_threads() {
  return std::clamp<std::size_t>(std::thread::hardware_concurrency(), 1, 4);
}

net::http_server_options server_options(const config::config& from,
                                        const config::listen_config& where,
                                        std::size_t threads) {
  net::http_server_options out;
  out.address = where.address;
  out.port = where.port;
  out.threads = threads;
  out.body_limit = request_limit(from);
  out.header_timeout = from.api.header_timeout;
  out.body_timeout = from.api.body_timeout;
  out.idle_timeout = from.api.idle_timeout;
  out.max_connections = from.api.max_connections;
  out.max_connections_per_client = from.api.max_connections_per_client;
  out.refuse = api::refuse;
  return out;
}

} // namespace postrider::app
