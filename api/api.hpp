#pragma once

#include "api/endpoints/named_policies.hpp"
#include "api/meters.hpp"
#include "api/ports.hpp"
#include "core/grant.hpp"
#include "core/http/address.hpp"
#include "core/portal/settings.hpp"
#include "core/retention.hpp"
#include "net/http_server.hpp"
#include "store/maintenance/disk_meter.hpp"

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

struct api_options {
  /// The bearer key of every call. With an empty one every call is refused.
  std::string key;
  /// Events in one call of `POST /v1/events/batch`.
  std::size_t max_batch = 1000;
  /// Bytes of one event's payload. The server bounds the request as a whole.
  std::size_t max_body = 256 * 1024;
  /// Judges literal addresses and ports in endpoint URLs as they are written;
  /// names are judged when they are dialled.
  address_guard guard;
  /// Where calls are recorded; never null.
  std::shared_ptr<api_meters> meters = std::make_shared<api_meters>();
  /// Of what Postrider says on the wire; no customer's header may have it.
  std::string header_prefix = "X-Postrider-";
  /// Events a second of each tenant that has no rate of its own; 0: no limit.
  double ingest_rate = 0;
  /// Bytes of payload a day, to all nodes, of each that has no such limit of
  /// its own; 0: no limit.
  std::int64_t daily_bytes = 0;
  store::tenant_quota quota = {};
  /// Peers whose X-Forwarded-For header is honoured.
  std::vector<ip_network> trusted_proxies = {};
  named_policies policies = {};
  portal_settings portal = {};
  bool tls = false; ///< whether the API listener serves HTTPS
  std::string user_agent = "postrider"; ///< of requests to endpoints
  std::size_t max_incoming_body = std::size_t{25} << 20; ///< of any source
  std::vector<grant> grants = {};
  retention_rules retention = {};
  /// Never null.
  std::shared_ptr<store::disk_meter> disk =
      std::make_shared<store::disk_meter>();
  /// Whether Svix's retention fields set a message's payload lifetime.
  bool svix_payload_retention = false;
};

struct service;

/// The API under `/v1`, and `/in/{id}`. Never blocks: what has to wait goes
/// through `engine`. Thread-safe.
class live_api {
public:
  live_api(api_options options, ports engine);

  /// May be used as long as it lives, also when this object is gone.
  net::http_server::handler handler() const;
  /// The same for a listener that serves only `/in/{id}`.
  net::http_server::handler incoming_handler() const;

  /// Makes the next incoming webhook read the sources again.
  void sources_changed();
  /// Stores recent rejections of incoming webhooks when that is due. Call it
  /// several times a second.
  void record_rejections();

  /// Requests that come from now on go by these options; one that is under
  /// way ends under those that it began with.
  void apply(api_options options);

  /// Calls that wait for the outcome of an event are answered with what is
  /// known, and from now on none waits: for a node that is being stopped. Those
  /// that wait for a handler thread get 503.
  void end_waits();

private:
  struct state;
  std::shared_ptr<state> state_;
};

/// One whose options stay.
net::http_server::handler make_api(api_options options, ports engine);

/// Without a key: `GET /healthz` (the process and its loops are alive),
/// `GET /startupz` (it has begun its work once), `GET /readyz`, each 503 until
/// all its checks are well, `GET /metrics`, and `GET /openapi.json`, which the
/// API serves without a key as well.
net::http_server::handler make_admin(ports engine);

/// The problem document for a request that never reached the handler: put it
/// into `http_server_options::refuse`.
net::server_response refuse(int status, std::string_view detail);

} // namespace postrider::api
