#pragma once

#include "core/endpoint_extras.hpp"
#include "net/client/dial.hpp"
#include "net/http_client.hpp"

#include <memory>
#include <utility>

namespace postrider::net::client {

/// A request on its way through the client. Whoever holds it owes its callback.
struct exchange {
  http_request request;
  http_client::callback done;
  steady::time_point started;
  steady::time_point deadline;
  attempt_timings timings;
  /// A reused connection was lost under it, so it gets one new connection.
  bool needs_fresh = false;
  bool was_misdirected = false;
  /// It uses HTTP/1.1 only for its body's size; see pool_http2.cpp.
  bool diverted = false;
  /// Its origin speaks HTTP/2, so header names are lower case in HTTP/1.1 too.
  bool lower_case = false;
  int refusals = 0; ///< see `http2::max_refusals`

  exchange(http_request what, http_client::callback whom)
      : request{std::move(what)},
        done{std::move(whom)},
        started{steady::now()},
        deadline{started + request.timeout} {}

  /// After `misdirected_request`: true once, for a try on a new connection.
  bool retry_misdirected() {
    needs_fresh = true;
    return !std::exchange(was_misdirected, true);
  }
};
using exchange_ptr = std::unique_ptr<exchange>;

/// The server did not process the request, and the connection is unfit for it.
inline constexpr int misdirected_request = 421;

/// For the headers and body, once the status has decided the attempt. Over
/// HTTP/1.1, a request with `whole_answer` waits until its timeout instead.
inline constexpr std::chrono::seconds body_grace{1};

/// Whether the request's `begin_before` has passed at that time.
inline bool too_late(const http_request& request, steady::time_point at) {
  return request.begin_before
         && at.time_since_epoch().count()
                >= request.begin_before->load(std::memory_order_relaxed);
}

/// Which certificate of ours the request's connection shows; empty: none.
inline std::string_view identity_of(const http_request& whose) {
  return whose.extras && whose.extras->identity
             ? std::string_view{whose.extras->identity->id}
             : std::string_view{};
}

/// Which CAs the request's connection trusts besides the node's; empty: none.
inline std::string_view authorities_of(const http_request& whose) {
  return whose.extras && whose.extras->authorities
             ? std::string_view{whose.extras->authorities->id}
             : std::string_view{};
}

/// Hands the result over, with the timings; the exchange is gone then.
void settle(exchange_ptr work, attempt_result result) noexcept;
void settle(exchange_ptr work, attempt_error error,
            std::string detail = {}) noexcept;

} // namespace postrider::net::client
