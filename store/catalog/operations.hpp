#pragma once

#include "core/uuid.hpp"
#include "store/catalog/history.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::store {

/// Which deliveries a replay makes again.
enum class replay_choice : std::uint8_t {
  failed,
  cancelled,
  succeeded,
  missing, ///< what an endpoint wants now and was never to get
  any,     ///< all that would be made if the events came now
};
inline constexpr std::array<std::string_view, 5> replay_choices{
    "failed", "cancelled", "succeeded", "missing", "any"};

/// What is to be delivered again: all that is set has to hold. Of several
/// deliveries of an event to an endpoint the latest counts.
struct replay_filter {
  replay_choice which = replay_choice::failed;
  std::optional<std::string> tenant;
  /// Whoever it is for when there are none. Those of one `event` get it whether
  /// they want its type or not.
  std::vector<uuid> endpoints;
  std::optional<uuid> event;
  std::optional<std::string> type;  ///< as a subscription names it
  std::optional<std::string> error; ///< as `postrider.failure` names it
  std::optional<time_ms> since;     ///< accepted at or after
  std::optional<time_ms> until;     ///< accepted before
};

/// How many deliveries a replay would make.
struct replay_count {
  std::int64_t count = 0;
  bool whole = true; ///< false: there are more than are counted
};

struct operation_row {
  /// Running ones of one tenant, and of all, at the same time.
  static constexpr int most_of_tenant = 5;
  static constexpr int most = 50;

  uuid id;
  std::string kind;  ///< `replay` | `retry`, which makes no new deliveries
  std::string state; ///< `running` | `done` | `cancelled` | `failed`
  replay_filter of;
  double rate = 0; ///< deliveries a second, at most
  std::optional<std::int64_t> total;
  std::int64_t done = 0;
  /// Not made: the endpoint is disabled or gone, or the event is.
  std::int64_t skipped = 0;
  time_ms created_at;
  std::optional<time_ms> ended_at;
};

enum class cancel_operation_answer { cancelled, not_found, ended };

} // namespace postrider::store
