#include "node/source_options.hpp"

#include "node/engine_settings.hpp"
#include "sources/queue/queue_reader.hpp"

#include <fmt/format.h>

#include <utility>

namespace postrider::app {

actors::source_plan source_plan(const config::config& from) {
  if (from.node.role == "worker")
    return {};
  auto open = [network =
                   live_options(from).http](const source_settings& source) {
    return is_queue(source.kind) ? sources::open_queue(source, network)
                                 : store::open_outbox(source);
  };
  std::string grants;
  for (const auto& one : from.grants)
    if (one.holder.starts_with(source_holder("")))
      grants += one.key();
  return {from.sources,
          {from.api.max_body, from.delivery.header_prefix},
          std::move(open),
          fmt::format(
              "{}|{}|{}|{}|{}|{}|{}|{}|{}", fmt::join(from.guard.brokers, ","),
              fmt::join(from.guard.deny, ","), fmt::join(from.guard.ports, ","),
              from.http.ca_file, from.http.proxy, from.http.proxy_credentials,
              from.http.proxy_resolves, fmt::join(from.http.no_proxy, ","),
              grants)};
}

actors::source_supervisor_options
source_options(const config::config& from,
               std::shared_ptr<ingest_pipeline> ingest, actors::log_sink log,
               const actors::engine& engine, std::function<bool()> is_ready) {
  return {.database_url = from.storage.url,
          .node_name = from.node.name,
          .lease = from.delivery.lease,
          .heartbeat = from.delivery.heartbeat,
          .ingest = std::move(ingest),
          .is_ready = std::move(is_ready),
          .log = std::move(log),
          .plan = source_plan(from),
          .generation = [&engine] { return engine.history().generation; },
          .node = [&engine] { return engine.history().node; },
          .counters = engine.shared_state()};
}

} // namespace postrider::app
