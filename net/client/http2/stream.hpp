#pragma once

#include "net/client/exchange.hpp"
#include "net/client/http2/response.hpp"

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <utility>

namespace postrider::net::client::http2 {

/// One request on a `session`, from its place in the queue to its outcome.
struct stream {
  stream(exchange_ptr request, const response_limits& limits)
      : work{std::move(request)}, reply{limits} {
    if (work->request.body)
      body_left = *work->request.body;
  }

  /// Nothing more is read or sent. A server that has returned 2xx early still
  /// gets the rest of the body, unless it resets the stream.
  bool over() const {
    return closed
           || (reply.complete() && (body_left.empty() || !reply.successful()));
  }

  exchange_ptr work;
  response reply;
  std::string_view body_left;
  /// Set by the status; a response that is not complete by then is cut off.
  steady::time_point body_deadline = steady::time_point::max();

  std::int32_t id = 0; ///< 0 while queued
  /// Its frames lie between these offsets in the session's output.
  std::uint64_t starts_at = 0;
  std::uint64_t ends_at = std::numeric_limits<std::uint64_t>::max();
  /// The latest stream at `ends_at`. A response on a later one proves that the
  /// server has received all of this request.
  std::int32_t last_id_at_end = std::numeric_limits<std::int32_t>::max();
  bool reused = false; ///< the connection had answered a request before

  bool closed = false;          ///< nghttp2 has closed it
  std::uint32_t close_code = 0; ///< an HTTP/2 error code

  // The outcome, once it has ended.
  bool resend = false;
  attempt_error error = attempt_error::none; ///< overrides the response's
  std::string detail;
};

} // namespace postrider::net::client::http2
