#pragma once

#include "core/condition/condition.hpp"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::mail {

/// Worst first.
enum class notice_kind : std::uint8_t {
  disabled,
  disabling,
  failing,
  blocked,
  failing_again, ///< a recovery that was outdated before it was mailed
  missed,        ///< losses that no incident covers
  recovered
};
/// As read from `postrider.notice`.
inline constexpr std::array<std::string_view, 7> notice_kind_names{
    "disabled",      "disabling", "failing",  "blocked",
    "failing_again", "missed",    "recovered"};

/// The latest news of one endpoint.
struct notice {
  notice_kind kind = notice_kind::failing;
  std::string endpoint;    ///< public id
  std::string description; ///< a user's text; may be empty
  std::string origin;      ///< the URL without its path, which may hold a token
  std::string types;       ///< the first patterns that it subscribes to
  /// The customer's sentences when it was announced; empty once recovered.
  std::string cause;
  std::string remedy;
  condition_time since; ///< of the incident
  std::optional<condition_time> disables_at;

  // These are read when the mail is composed.
  std::int64_t waiting = 0; ///< pending deliveries
  bool more_waiting = false;
  std::optional<condition_time> retry_until;
  missed_events missed;
  std::string last_failure; ///< of the kind `missed`; as `condition::detail`
};

/// A mail describes so many endpoints, and only counts the others.
inline constexpr std::size_t max_listed_notices = 20;

/// What one contact of a tenant has not been told yet.
struct digest {
  std::string tenant;
  std::string tenant_name; ///< a user's text; may be empty
  std::string address;
  std::string id;              ///< the same for every attempt to send it
  std::vector<notice> notices; ///< worst first, not empty
  /// By kind, including those that are not listed.
  std::array<std::size_t, notice_kind_names.size()> counts{};

  std::size_t total() const {
    return std::accumulate(counts.begin(), counts.end(), std::size_t{0});
  }
};

} // namespace postrider::mail
