#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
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
  recovered
};
/// As read from `postrider.notice`.
inline constexpr std::array<std::string_view, 6> notice_kind_names{
    "disabled", "disabling",     "failing",
    "blocked",  "failing_again", "recovered"};

/// The latest news of one endpoint.
struct notice {
  notice_kind kind = notice_kind::failing;
  std::string endpoint;    ///< public id
  std::string description; ///< a user's text; may be empty
  std::string origin;      ///< the URL without its path, which may hold a token
  std::string cause;       ///< one sentence; empty once recovered
  std::string remedy;
  std::int64_t affected = 0; ///< events; once recovered, those still missed
  bool more_affected = false;
  std::chrono::sys_seconds since; ///< of the incident
  std::optional<std::chrono::sys_seconds> disables_at;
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
};

} // namespace postrider::mail
