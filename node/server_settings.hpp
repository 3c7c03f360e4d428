#pragma once

#include "api/api.hpp"
#include "config/config.hpp"
#include "net/http_server.hpp"

#include <memory>

namespace postrider::app {

/// What the API is to go by until the next reload.
api::api_options api_options(const config::config& from,
                             std::shared_ptr<api::api_meters> meters);

/// For the API's costly handlers. At least two, since one tenant leaves one to
/// the others.
std::size_t handler_threads(const config::config& from);

/// Throws `std::runtime_error` if the TLS certificate and key are unusable.
net::http_server_options api_listener(const config::config& from);

net::http_server_options incoming_listener(const config::config& from);
net::http_server_options admin_listener(const config::config& from);

/// Throws `std::runtime_error` if a reload would replace the certificate with
/// one that is expired or not yet valid.
void check_certificate_change(const config::api_config& running,
                              const config::api_config& wanted);

} // namespace postrider::app
