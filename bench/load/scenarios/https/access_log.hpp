#pragma once

#include "bench/load/receiver/arrival_ledger.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace postrider::app {

/// TLS connections count when their first request is logged.
struct tls_totals {
  std::uint64_t handshakes = 0;
  std::uint64_t resumed = 0;
  std::uint64_t http2_requests = 0;
};

/// Checks deliveries from nginx's access log. They are identified by their
/// sequence header, so neither payloads nor signatures are checked.
class access_log {
public:
  /// The `log_format` that it reads.
  static constexpr const char* format =
      "$uri $http_x_postrider_sequence $http_x_postrider_attempt $status "
      "$connection_requests $ssl_session_reused $server_protocol";

  /// Sequence numbers start after `base`.
  access_log(std::size_t endpoints, std::int64_t base)
      : ledger_{endpoints}, base_{base} {}

  /// The next bytes of the log, which may end within a line.
  void read(std::string_view bytes);
  void excuse_inversion(std::size_t endpoint) {
    ledger_.excuse_inversion(endpoint);
  }

  const arrival_totals& totals() const noexcept { return ledger_.totals(); }
  const tls_totals& tls() const noexcept { return tls_; }

private:
  void read_line(std::string_view line);

  arrival_ledger ledger_;
  tls_totals tls_;
  std::int64_t base_;
  std::string unread_;
};

} // namespace postrider::app
