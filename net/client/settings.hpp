#pragma once

#include "core/limits/tenant_workers.hpp"
#include "net/client/response_reader.hpp"
#include "net/client/tls/tls.hpp"
#include "net/http_client.hpp"
#include "net/known_server.hpp"

#include <memory>
#include <utility>

namespace postrider::net::client {

/// Options and what is made of them. Several clients may share one; it lives
/// as long as a connection that was opened under it.
struct settings {
  static constexpr std::size_t whole_answer = 64 * 1024;

  /// Throws `std::runtime_error` when the CA file can't be used.
  explicit settings(http_client_options given,
                    std::shared_ptr<tenant_workers> threads =
                        std::make_shared<tenant_workers>(1))
      : options{std::move(given)},
        broker_guard{options.guard.for_brokers()},
        limits{options.header_limit, options.body_limit, options.excerpt_limit},
        whole{options.header_limit, whole_answer, whole_answer},
        tls{options.ca_file},
        workers{std::move(threads)} {
    if (!options.known_server.empty())
      accept_known_server(tls.native_handle(), options.known_server);
  }

  http_client_options options;
  address_guard broker_guard;
  response_limits limits;
  response_limits whole; ///< for `http_request::whole_answer`
  tls_context tls;
  /// For TLS handshakes. A client keeps those of its first settings.
  std::shared_ptr<tenant_workers> workers;
};

} // namespace postrider::net::client
