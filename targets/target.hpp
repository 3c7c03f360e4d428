#pragma once

#include "core/http/header_lines.hpp"
#include "core/model.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace postrider {

/// The names that a deployment may choose for what is put on the wire.
struct wire_options {
  std::string header_prefix = "X-Postrider-";
  std::string user_agent = "postrider";
};

namespace net {
class http_client;
}

namespace targets {

/// An event as it is sent: encoded and signed.
struct message {
  header_lines headers;
  bytes_ptr body;
  /// For a broker: the routing key, record key or message group.
  std::string route = {};
  /// If set, there is no body, and the `dispatcher` fails the attempt.
  bytes_ptr template_error = {};
};

/// One attempt to send a message.
struct attempt_job : message {
  endpoint_ptr to;
  std::chrono::milliseconds connect_timeout{3'000};
  std::chrono::milliseconds timeout{15'000};
  /// The lease deadline in nanoseconds of the steady clock; renewals move it.
  /// Past it nothing may be sent, and the result is `cancelled`. May be null.
  std::shared_ptr<const std::atomic<std::int64_t>> begin_before = {};
  /// An attempt still in flight this long after the deadline is aborted.
  std::chrono::milliseconds abort_after{0};
  /// Look the host name up again, since the receiver may have moved.
  bool resolve_again = false;
  /// Called exactly once, on any thread. Must not block or throw.
  std::function<void(attempt_result)> done = {};
};

/// The connections of one kind of target for one worker. Every address is
/// checked by `address_guard` before it is dialled. Thread-safe.
class sender {
public:
  virtual ~sender() = default;

  /// Never blocks.
  virtual void send(std::vector<attempt_job> jobs) = 0;
  /// Ends present and future jobs as `cancelled`. Idempotent.
  virtual void stop() = 0;
};

/// The attempt that a target encodes or classifies.
struct attempt_context {
  const endpoint& to;
  const delivery& row;
  std::chrono::sys_seconds now; ///< wall clock
  bool probe = false;           ///< sent by the circuit breaker
  bool in_round = false;        ///< and not as the first probe of its round
};

/// The rules of one protocol. Stateless: they run in the partition's actor, so
/// that a crash while signing is attributed to the delivery that caused it.
class target {
public:
  virtual ~target() = default;

  /// False if the endpoint's address or secrets rule out any attempt.
  virtual bool is_usable(const endpoint& to,
                         std::chrono::sys_seconds now) const = 0;
  virtual message encode(const attempt_context& attempt,
                         const event_content& event,
                         const wire_options& options) const = 0;
  virtual classification classify(const attempt_context& attempt,
                                  const attempt_result& result) const = 0;
  /// `loop` is the worker's I/O loop, for protocols that run over HTTP.
  virtual std::unique_ptr<sender>
  make_sender(std::shared_ptr<net::http_client> loop) const = 0;
};

/// In the order of `target_kind`.
std::span<const target* const> all_targets();
const target& target_of(const endpoint& to);

} // namespace targets
} // namespace postrider
