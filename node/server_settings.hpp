#pragma once

#include "api/api.hpp"
#include "config/config.hpp"
#include "net/http_server.hpp"

#include <cstddef>
#include <memory>

namespace postrider::app {

/// What the API is to go by until the next reload.
api::api_options api_options(const config::config& from,
                             std::shared_ptr<api::api_meters> meters);

/// Bytes that the body of a request may have.
std::size_t request_limit(const config::config& from);

/// How many threads serve the API.
std::size_t api_threads();

/// A listener of this node.
net::http_server_options server_options(const config::config& from,
                                        const config::listen_config& where,
                                        std::size_t threads);

} // namespace postrider::app
