#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <random>
#include <set>
#include <string_view>

namespace postrider::app {

/// The behaviours of `bench realistic`; bench/README.md describes each.
enum class receiver_kind : std::uint8_t {
  healthy,
  blip,
  blip_errors,
  errors,
  bad_payloads,
  auth_blip,
  rate_limit,
  retry_after,
  overload,
  outage_503,
  outage_500,
  outage_hang,
  dead,
  maintenance,
  size_rule,
  wrong_dns,
};

/// Indexed by `receiver_kind`.
inline constexpr std::array<std::string_view, 16> receiver_kind_names{
    "healthy",      "blip",        "blip-errors", "errors",
    "bad-payloads", "auth-blip",   "rate-limit",  "retry-after",
    "overload",     "outage-503",  "outage-500",  "outage-hang",
    "dead",         "maintenance", "size-rule",   "wrong-dns"};
/// The default mix has the first so many kinds. The others need `--kinds`.
inline constexpr std::size_t default_kind_count = 13;

std::optional<receiver_kind> parse_receiver_kind(std::string_view name);
bool has_outage(receiver_kind kind);
/// Whether it fails certain payloads, and accepts the others at any time.
bool rejects_payloads(receiver_kind kind);

/// Time since the first event of a run was due.
using run_time = std::chrono::microseconds;

struct receiver_profile {
  receiver_kind kind = receiver_kind::healthy;
  bool fifo = true;
  double load = 0; ///< mean events per second; capacities derive from it
  std::chrono::milliseconds latency{0};
  /// The incident starts with the first request from this time on, so that a
  /// receiver with little traffic does not miss it.
  run_time incident_from{0};
  std::chrono::milliseconds outage{0};
  std::uint64_t seed = 0;
  /// The events that are too large for a `size_rule`.
  std::set<std::uint64_t> large_events = {};
};

struct model_response {
  int status = 204; ///< 0: close the connection without responding
  std::chrono::milliseconds delay{0};
  bool retry_after = false; ///< send `Retry-After: 1`

  bool succeeded() const { return status == 204; }
};

/// Decides how one receiver responds. Reads no clock; not thread-safe.
class receiver_model {
public:
  explicit receiver_model(const receiver_profile& profile)
      : profile_{profile}, random_{profile.seed} {}

  /// `now` must not decrease from one call to the next.
  model_response respond(std::uint64_t event, run_time published, run_time now,
                         bool large_body = false);
  /// For a lookup of its host name, which counts as a request.
  bool has_wrong_address(run_time now);

  const receiver_profile& profile() const { return profile_; }
  bool is_bad_payload(std::uint64_t event) const {
    return bad_payloads_.contains(event)
           || profile_.large_events.contains(event);
  }
  /// Empty until the incident starts, and for kinds that have none.
  std::optional<run_time> incident_end() const { return incident_end_; }

private:
  bool in_incident(run_time now, run_time length);
  bool chance(unsigned percent) { return random_() % 100 < percent; }
  model_response fail_if(bool failing, int status) const;
  bool rejects_payload(std::uint64_t event, run_time published, run_time now);
  model_response limit_rate(run_time now);
  model_response limit_concurrency(run_time now);

  receiver_profile profile_;
  std::mt19937_64 random_;
  std::optional<run_time> incident_end_;
  std::set<std::uint64_t> bad_payloads_;
  std::chrono::seconds window_{0};
  double requests_in_window_ = 0;
  std::multiset<run_time> busy_until_;
};

} // namespace postrider::app
