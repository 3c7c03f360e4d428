#include "node/server_settings.hpp"

#include "api/sources/incoming.hpp"
#include "core/crypto/pem.hpp"
#include "node/engine_settings.hpp"
#include "node/process/cpu_count.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace postrider::app {

namespace {

net::http_server_options listener_options(const config::api_config& from,
                                          const config::listen_config& where) {
  net::http_server_options out;
  out.address = where.address;
  out.port = where.port;
  out.bodies_on_demand = true;
  // A batch may be larger than one event, and base64 and the envelope add to
  // it.
  const auto largest = std::max<std::size_t>(from.max_body * 16, 1 << 20);
  out.buffer_limit = from.max_buffered_bytes != 0
                         ? from.max_buffered_bytes
                         : std::max(out.buffer_limit, 4 * largest);
  // A body that could hardly ever be admitted gets 413 instead of endless 503s.
  out.body_limit = std::min(largest, out.buffer_limit / 4);
  out.header_timeout = from.header_timeout;
  out.body_timeout = from.body_timeout;
  out.idle_timeout = from.idle_timeout;
  out.max_connections = from.max_connections;
  out.max_connections_per_client = from.max_connections_per_client;
  out.refuse = api::refuse;
  return out;
}

std::size_t max_incoming_body(const config::config& from) {
  const auto wanted =
      from.incoming_max_body != 0
          ? from.incoming_max_body
          : std::max(from.api.max_body, config::default_incoming_max_body);
  const auto buffer = from.api.max_buffered_bytes;
  return buffer != 0 ? std::min(wanted, buffer / 4) : wanted;
}

} // namespace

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
           static_cast<int>(from.limits.tenant_keys)},
          parse_networks(from.api.trusted_proxies),
          {},
          from.portal,
          !from.api.tls_certificate.empty(),
          user_agent_of(from),
          max_incoming_body(from),
          from.grants,
          retention_of(from.retention),
          std::make_shared<store::disk_meter>(),
          from.api.svix_payload_retention == "on"};
}

std::size_t handler_threads(const config::config& from) {
  return from.node.role == "worker"
             ? 0
             : std::clamp<std::size_t>(usable_cpus(), 2, 4);
}

net::http_server_options api_listener(const config::config& from) {
  auto out = listener_options(from.api, from.api.listen);
  out.threads = std::min<std::size_t>(usable_cpus(), 4);
  out.trusted_proxies = parse_networks(from.api.trusted_proxies);
  out.open_prefix = api::incoming_prefix;
  out.open_body_limit = std::max(out.body_limit, max_incoming_body(from));
  out.open_buffer_limit =
      std::max(out.buffer_limit, 4 * max_incoming_body(from));
  if (!from.api.tls_certificate.empty())
    out.tls = net::make_server_tls(from.api.tls_certificate, from.api.tls_key);
  return out;
}

net::http_server_options incoming_listener(const config::config& from) {
  auto out = api_listener(from);
  out.address = from.incoming.address;
  out.port = from.incoming.port;
  return out;
}

net::http_server_options admin_listener(const config::config& from) {
  return listener_options(from.api, from.admin);
}

void check_certificate_change(const config::api_config& running,
                              const config::api_config& wanted) {
  if (wanted.tls_certificate == running.tls_certificate)
    return;
  if (const auto error = pem::validity_error(wanted.tls_certificate,
                                             std::chrono::system_clock::now()))
    throw std::runtime_error{"api.tls_certificate_file: " + *error};
}

} // namespace postrider::app
