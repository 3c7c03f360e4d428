#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace postrider::app {

struct dev_options {
  double rate = 200; ///< events per second; 0: none are made
  /// Ends by itself after this long.
  std::optional<std::chrono::milliseconds> duration;
  /// The longest wait for pending deliveries after the traffic stops.
  std::chrono::milliseconds drain{10'000};
  std::string folder;     ///< empty: a temporary one, removed at the end
  std::uint16_t port = 0; ///< of the API; 0: any free one
  /// At "warn", the intended 503s scroll the dashboard link off the screen.
  std::string log_level = "error";
};

/// The whole of Postrider in one process, on a private PostgreSQL, with
/// endpoints, a receiver that checks everything, and traffic. Runs until
/// Ctrl-C or the end of `duration`, then waits up to `drain` and reports.
/// Returns 0, or `exit_not_met` when anything is undelivered, out of order or
/// badly signed.
int run_dev(const dev_options& options);

} // namespace postrider::app
