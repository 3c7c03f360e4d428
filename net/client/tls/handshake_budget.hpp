#pragma once

#include <chrono>
#include <string>
#include <unordered_map>

namespace postrider::net::client {

/// Limits the CPU time that a loop spends on handshakes itself, so that they
/// barely delay its other requests. Lives on the loop's thread.
class handshake_budget {
public:
  using time_point = std::chrono::steady_clock::time_point;

  static constexpr std::chrono::milliseconds period{50};
  /// In each period. The step that reaches a limit may exceed it.
  static constexpr std::chrono::milliseconds for_all{25};
  static constexpr std::chrono::milliseconds for_one_tenant{2};

  bool allows(const std::string& tenant, time_point now);
  /// For a step that it has just allowed.
  void charge(const std::string& tenant, std::chrono::nanoseconds cpu_time);

private:
  time_point period_ends_;
  std::chrono::nanoseconds used_{};
  std::unordered_map<std::string, std::chrono::nanoseconds> used_by_;
};

} // namespace postrider::net::client
