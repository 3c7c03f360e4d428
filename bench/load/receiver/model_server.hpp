#pragma once

#include "bench/load/scenarios/realistic_plan.hpp"
#include "bench/load/scenarios/realistic_tally.hpp"
#include "core/crypto/signature.hpp"
#include "net/http_server.hpp"
#include "node/process/delay_line.hpp"

#include <mutex>
#include <string>
#include <vector>

namespace postrider::app {

/// Serves a plan's receivers on loopback and records each request.
class model_server {
public:
  /// Binds a free port. Verifies one signature in `verify_every`; 0: none.
  model_server(const realistic_plan& plan, std::uint64_t verify_every);
  ~model_server();
  model_server(const model_server&) = delete;
  model_server& operator=(const model_server&) = delete;

  std::string url(std::size_t endpoint) const;
  /// `origin` is run time zero on the monotonic clock; `keys` are by endpoint.
  void start(std::int64_t origin, std::vector<signing_key> keys);
  /// Whether every event has been delivered that ever can be.
  bool drained() const;
  /// The receivers' side of the run so far.
  run_record record() const;

private:
  model_response handle(const net::server_request& request);
  void send(const model_response& response,
            const net::http_server::respond& respond);

  std::uint64_t verify_every_;
  std::int64_t origin_ = 0;
  std::vector<signing_key> keys_;
  mutable std::mutex mutex_; ///< guards the next two
  run_record run_;
  std::uint64_t requests_ = 0;
  net::http_server server_;
  delay_line delays_; ///< destroyed before the server it responds through
};

} // namespace postrider::app
