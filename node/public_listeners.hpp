#pragma once

#include "actors/supervision/progress.hpp"
#include "api/api.hpp"
#include "config/config.hpp"
#include "net/http_server.hpp"

#include <cstdint>
#include <memory>
#include <vector>

namespace postrider::app {

/// The API's listener and the optional one for incoming webhooks. A worker has
/// neither. The constructor binds their ports.
class public_listeners {
public:
  public_listeners(const config::config& settings, const api::live_api& calls);

  void start();
  void stop();
  /// The two share their limits and certificate.
  void apply(const net::http_server_options& options);

  /// Null if the node does not have it.
  const net::http_server* api_server() const { return api_.get(); }
  const net::http_server* incoming_server() const { return incoming_.get(); }
  /// 0 if the node does not have it.
  std::uint16_t api_port() const { return api_ ? api_->port() : 0; }
  std::uint16_t incoming_port() const {
    return incoming_ ? incoming_->port() : 0;
  }

  std::vector<actors::named_loop> loops() const;

private:
  std::vector<net::http_server*> servers() const;

  std::unique_ptr<net::http_server> api_;
  std::unique_ptr<net::http_server> incoming_;
};

} // namespace postrider::app
