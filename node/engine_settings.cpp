#include "node/engine_settings.hpp"

#include "core/http/url.hpp"
#include "core/version.hpp"
#include "node/process/cpu_count.hpp"
#include "store/pg/hosts.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace postrider::app {

namespace {

bool selects_adaptive(const config::health_config& from) {
  if (from.mode != "auto")
    return from.mode == "adaptive";
  // Compared by value: `config example` writes the defaults into every file.
  const config::health_config defaults;
  return from.cooldowns == defaults.cooldowns
         && from.failure_ratio == defaults.failure_ratio;
}

health_policy make_policy(const config::health_config& from) {
  health_policy out;
  out.adaptive = selects_adaptive(from);
  out.min_outage = from.min_outage;
  out.degraded_after = static_cast<int>(from.degraded_after);
  out.auth_after = static_cast<int>(from.auth_after);
  out.failure_ratio = from.failure_ratio;
  out.ratio_min = static_cast<int>(from.failure_ratio_min);
  out.ratio_window = from.failure_ratio_window;
  out.cooldowns = from.cooldowns;
  out.max_suspended = from.max_suspended;
  out.shed = from.on_suspended == "shed";
  out.held_max = static_cast<int>(from.held_max);
  out.ramp_start = static_cast<int>(from.ramp_start);
  return out;
}

} // namespace

std::vector<ip_network> parse_networks(const std::vector<std::string>& texts) {
  std::vector<ip_network> out;
  for (const auto& text : texts)
    if (auto network = parse_network(text))
      out.push_back(*network);
    else
      throw std::runtime_error{
          '"' + text + "\" is not a CIDR network, such as 10.0.0.0/8"};
  return out;
}

address_guard make_guard(const config::config& from) {
  address_guard out{parse_networks(from.guard.allow),
                    parse_networks(from.guard.deny), from.guard.ports};
  out.brokers = parse_networks(from.guard.brokers);
  out.tenant_brokers = from.guard.broker_endpoints == "tenants";
  out.listeners = {from.admin.port};
  if (from.node.role != "worker")
    out.listeners.push_back(from.api.listen.port);
  if (from.incoming.port != 0)
    out.listeners.push_back(from.incoming.port);
  out.databases = store::database_ports(from.storage.url);
  return out;
}

std::string user_agent_of(const config::config& from) {
  return from.http.user_agent.empty() ? "postrider/" + std::string{version()}
                                      : from.http.user_agent;
}

retention_rules retention_of(const config::retention_config& from) {
  return {from.events,           from.attempts,
          from.dead_letters,     from.keys,
          from.audit_log,        from.every,
          from.hold_ddl == "on", parse_payload_lifetime(from.payloads)};
}

actors::live_options live_options(const config::config& from) {
  actors::live_options out;
  out.http.guard = make_guard(from);
  out.http.grants = std::make_shared<const std::vector<grant>>(from.grants);
  out.http.ca_file = from.http.ca_file;
  if (!from.http.proxy.empty())
    out.http.proxy = std::get<url>(parse_url(from.http.proxy));
  out.http.proxy_credentials = from.http.proxy_credentials;
  out.http.proxy_resolves = from.http.proxy_resolves;
  for (const auto& text : from.http.no_proxy)
    if (auto entry = parse_no_proxy_entry(text))
      out.http.no_proxy.push_back(std::move(*entry));
  out.http.search_domains = from.http.search_domains;
  if (from.http.name_server_port != 0)
    out.http.names =
        net::name_server{*parse_ip("127.0.0.1"), from.http.name_server_port};
  out.http.idle_timeout = from.http.idle_timeout;
  out.http.max_connection_age = from.http.max_connection_age;
  out.http.max_idle_per_origin = from.http.max_idle_per_origin;
  out.http.max_connections = from.http.max_connections;
  out.http.body_limit = from.http.response_limit;
  out.http.excerpt_limit = from.http.response_excerpt;
  out.wire.header_prefix = from.delivery.header_prefix;
  out.wire.user_agent = user_agent_of(from);
  out.window = {from.delivery.window, from.delivery.window_bytes,
                from.delivery.per_endpoint};
  out.poll_min = from.delivery.poll_min;
  out.poll_max = from.delivery.poll_max;
  out.settle_max = from.delivery.settle_max;
  out.settle_delay = from.delivery.settle_delay;
  out.busy_settle_delay = from.delivery.busy_settle_delay;
  out.retry_after_max = from.delivery.retry_after_max;
  out.connect_timeout = from.http.connect_timeout;
  out.timeout = from.http.timeout;
  out.health = make_policy(from.health);
  out.paused_max = static_cast<int>(from.health.paused_max);
  out.tenant_max_in_flight = static_cast<int>(from.limits.tenant_max_in_flight);
  out.tenant_rate = from.limits.tenant_rate;
  out.ingest_batch = from.ingest.batch_max;
  out.commit_interval = from.ingest.commit_interval;
  out.ingest_queue = from.api.queue_limit;
  out.query_queue = from.storage.query_queue;
  out.retention = retention_of(from.retention);
  out.stop_within = from.shutdown.timeout;
  out.secret_key = from.storage.secret_key;
  return out;
}

std::chrono::milliseconds stalled_after(const config::delivery_config& from) {
  if (from.stalled_after.count() > 0)
    return from.stalled_after;
  return std::max<std::chrono::milliseconds>(from.lease / 2,
                                             std::chrono::seconds{2});
}

actors::engine_options engine_options(const config::config& from,
                                      actors::log_sink log,
                                      std::shared_ptr<tracing::tracer> tracer) {
  actors::engine_options out;
  out.database_url = from.storage.url;
  out.statement_timeout = from.storage.statement_timeout;
  out.ingest_timeout = from.ingest.timeout;
  out.node_name = from.node.name;
  out.version = version();
  out.actor_threads = usable_cpus();
  out.loops = from.node.threads ? from.node.threads
                                : std::min<std::size_t>(out.actor_threads, 8);
  out.lease = from.delivery.lease;
  out.heartbeat = from.delivery.heartbeat;
  out.stalled_after = stalled_after(from.delivery);
  out.fast_takeover = from.delivery.fast_takeover == "on";
  out.shares_limits = from.limits.scope == "cluster";
  out.notify = from.delivery.notify == "on";
  out.pack_successes = from.delivery.pack_successes == "on";
  out.role = from.node.role;
  out.takes_leases = from.node.role != "api";
  const bool has_api = from.node.role != "worker";
  out.ingest_connections = has_api ? from.ingest.connections : 0;
  out.query_connections = has_api ? from.storage.query_connections : 0;
  out.live = live_options(from);
  out.log = std::move(log);
  out.tracer = std::move(tracer);
  return out;
}

} // namespace postrider::app
