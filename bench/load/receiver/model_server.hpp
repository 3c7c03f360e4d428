#pragma once

#include "bench/load/receiver/model_dns.hpp"
#include "bench/load/scenarios/realistic_plan.hpp"
#include "bench/load/scenarios/realistic_tally.hpp"
#include "core/crypto/signature.hpp"
#include "net/http_server.hpp"
#include "node/process/delay_line.hpp"

#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace postrider::app {

/// Serves a plan's receivers on loopback and records each request.
class model_server {
public:
  /// Binds a free port. Verifies one signature in `verify_every`; 0: none.
  /// `payload` is the size of an ordinary body.
  model_server(const realistic_plan& plan, std::uint64_t verify_every,
               std::size_t payload);
  ~model_server();
  model_server(const model_server&) = delete;
  model_server& operator=(const model_server&) = delete;

  std::string url(std::size_t endpoint) const;
  /// Null unless a receiver has a host name.
  const model_dns* dns() const { return dns_ ? &*dns_ : nullptr; }
  /// `origin` is run time zero on the monotonic clock; `keys` are by endpoint.
  void start(std::int64_t origin, std::vector<signing_key> keys);
  /// Whether every event has been delivered that ever can be.
  bool drained() const;
  /// The receivers' side of the run so far.
  run_record record() const;

private:
  model_response handle(const net::server_request& request);
  bool has_wrong_address(std::size_t endpoint);
  void send(const model_response& response,
            const net::http_server::respond& respond);

  std::uint64_t verify_every_;
  std::size_t size_limit_; ///< of `size_rule`
  std::vector<signing_key> keys_;
  mutable std::mutex mutex_;        ///< guards the next three
  std::int64_t origin_ = INT64_MAX; ///< no incident starts before `start`
  run_record run_;
  std::uint64_t requests_ = 0;
  net::http_server server_;
  delay_line delays_; ///< destroyed before the server it responds through
  std::optional<model_dns> dns_;
};

} // namespace postrider::app
