#pragma once

#include "actors/messages.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>

namespace postrider::actors {

/// When the strict endpoints of each scope last could not send: the circuit was
/// open, or the endpoint paused. The gap timeout does not run during that time.
class stream_outages {
public:
  void begin(std::int64_t scope, std::int64_t endpoint) {
    scopes_[scope].endpoints.insert(endpoint);
  }

  void end(std::int64_t scope, std::int64_t endpoint, time_point now,
           std::chrono::milliseconds gap_timeout) {
    // Rows that were read before the outage may have been held since.
    constexpr std::chrono::milliseconds longest_attempt{120'000};
    auto& of = scopes_[scope];
    of.endpoints.erase(endpoint);
    of.ended = now;
    of.keep_until = now + std::max(gap_timeout, longest_attempt);
  }

  /// Zero during an outage; nothing if there was none recently.
  std::optional<std::chrono::milliseconds> since(std::int64_t scope,
                                                 time_point now) const {
    const auto of = scopes_.find(scope);
    if (of == scopes_.end())
      return std::nullopt;
    return std::chrono::duration_cast<std::chrono::milliseconds>(
        now - (of->second.endpoints.empty() ? of->second.ended : now));
  }

  bool empty() const { return scopes_.empty(); }

  bool any_of(auto endpoint_matches) const {
    return std::ranges::any_of(scopes_, [&](const auto& scope) {
      return std::ranges::any_of(scope.second.endpoints, endpoint_matches);
    });
  }

  void expire(time_point now) {
    std::erase_if(scopes_, [&](const auto& scope) {
      return scope.second.endpoints.empty() && scope.second.keep_until < now;
    });
  }

private:
  struct outage {
    std::set<std::int64_t> endpoints;
    time_point ended;
    time_point keep_until;
  };
  std::map<std::int64_t, outage> scopes_;
};

} // namespace postrider::actors
