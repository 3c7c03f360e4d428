#pragma once

#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// Which dead letters, that is failed deliveries that were neither put back nor
/// replayed: all that is set has to hold. With a `reason` for which deliveries
/// are cancelled it is those: what an endpoint missed can be put back in one
/// go.
struct dead_letter_filter {
  std::optional<std::string> tenant;
  std::optional<uuid> endpoint;
  std::optional<std::string> error;  ///< as `postrider.failure` names it
  std::optional<std::string> reason; ///< why it was given up
  std::optional<std::string> type;   ///< of the event
  std::optional<status_span> status; ///< of the last attempt
  std::optional<time_ms> since;      ///< given up at or after
  std::optional<time_ms> until;      ///< given up before
};

/// The state of those that the filter means: failed or cancelled.
delivery_state state_of(const dead_letter_filter& filter);

/// How many of one endpoint failed by one error.
struct dead_letter_group {
  uuid endpoint;
  std::string tenant;
  std::string error;
  std::int64_t count = 0;
  time_ms oldest;
  time_ms newest;
};

/// The dead letters of all endpoints that failed with one error.
struct dead_letter_cause {
  std::string error;
  std::int64_t count = 0;
  std::int64_t endpoints = 0;
  time_ms oldest;
  time_ms newest;
};

struct dead_letter_summary {
  std::int64_t count = 0;               ///< in all groups
  std::int64_t groups = 0;              ///< in all
  std::vector<dead_letter_group> first; ///< the largest, a bounded number
  /// Largest first. Error codes are a closed list, which bounds the size.
  std::vector<dead_letter_cause> by_error;
  /// Set if earlier dead letters were not counted.
  std::optional<time_ms> counted_since;
};

/// Where a walk over dead letters goes on: only those given up until `moment`
/// (microseconds since 1970) belong to it, whatever is added meanwhile.
struct dead_letter_place {
  std::int64_t moment = 0;
  std::int64_t delivery = 0;
};

/// `reset` is a retry with the whole schedule.
enum class dead_letter_action { retry, reset, purge };

inline constexpr int dead_letters_at_once = 5'000;

struct dead_letter_progress {
  std::int64_t done = 0;
  /// Changed meanwhile, or can't be put back: the endpoint is disabled, or no
  /// endpoint or payload is left.
  std::int64_t skipped = 0;
  std::optional<dead_letter_place> next; ///< nothing: the walk has ended
};

/// With `examine`, counts only among about that many of the latest failures.
dead_letter_summary summarize_dead_letters(catalog& db,
                                           dead_letter_filter filter,
                                           std::optional<int> examine = {});
/// Starts a walk over dead letters when there are `expected` of them; else
/// gives nothing, and `found` how many there are.
std::optional<dead_letter_place>
count_dead_letters(catalog& db, const dead_letter_filter& filter,
                   std::int64_t expected, std::int64_t& found);
/// Where a walk over all there are by now begins.
dead_letter_place all_dead_letters(catalog& db);
/// Puts up to `most` of them back as `retry` does, or removes all record of
/// them but their events. Each chunk commits by itself.
dead_letter_progress treat_dead_letters(catalog& db, dead_letter_action action,
                                        const dead_letter_filter& filter,
                                        const dead_letter_place& from,
                                        int most = dead_letters_at_once);

} // namespace postrider::store
