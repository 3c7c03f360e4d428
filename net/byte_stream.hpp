#pragma once

#include "core/attempt.hpp"

#include <chrono>
#include <string>
#include <string_view>

namespace postrider::net {

/// Receives the events of a `byte_stream`, on the loop's thread.
class stream_handler {
public:
  virtual ~stream_handler() = default;

  virtual void on_connected() = 0;
  virtual void on_bytes(std::string_view bytes) = 0;
  /// About every 50 ms, while connecting too.
  virtual void on_tick(std::chrono::steady_clock::time_point now) = 0;
  /// The last event; `cancelled` if the loop stops. Not called after `close`.
  virtual void on_closed(attempt_error error, const std::string& detail) = 0;
};

/// A TCP or TLS connection for a protocol other than HTTP. Only for the thread
/// of the loop that opened it. No call blocks or calls the handler.
class byte_stream {
public:
  virtual ~byte_stream() = default;

  /// Appends to the output, which is sent when the loop has run what is ready.
  /// The caller bounds what it writes.
  virtual void write(std::string_view bytes) = 0;
  /// Sends what can be sent at once, and discards the rest.
  virtual void close() = 0;
  /// The client's settings, such as SSRF rules, have changed since it opened.
  virtual bool outdated() const = 0;
};

} // namespace postrider::net
