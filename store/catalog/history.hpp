#pragma once

#include "core/public_id.hpp"
#include "core/retry/outcome.hpp"
#include "core/uuid.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

using time_ms = std::chrono::sys_time<std::chrono::milliseconds>;

/// HTTP statuses from the first to the last.
struct status_span {
  int first = 0;
  int last = 0;
};

struct attempt_row {
  delivery_ref delivery;
  uuid event;
  uuid endpoint;
  std::string tenant;
  int number = 0;
  bool sent = true;
  time_ms started_at;
  time_ms ended_at; ///< when it was recorded, by the database's clock
  std::chrono::milliseconds duration{0};
  std::string outcome; ///< `succeeded` | `failed` | `cancelled`
  std::optional<int> status;
  std::string error;
  bool final = false;
  end_reason reason = end_reason::none;
  std::string response;
  std::string node;
  /// What the endpoint's URL was then; empty when nothing was sent.
  std::string url;
  std::int64_t scheduled_as = 0; ///< see `scheduled_ref`; 0: none

  /// What its delivery's public id is made of.
  delivery_ref delivery_name() const {
    return scheduled_as != 0 ? scheduled_ref(scheduled_as, event) : delivery;
  }
};

/// Which attempts: all that is set has to hold.
struct attempt_filter {
  std::optional<std::string> tenant;
  std::optional<uuid> endpoint;
  std::optional<uuid> event;
  std::optional<std::string> outcome;
  std::optional<status_span> status;
  std::optional<std::string> error;  ///< as `postrider.failure` names it
  std::optional<std::string> reason; ///< why its delivery was given up
  std::optional<std::string> type;   ///< of the event
  std::optional<time_ms> since;      ///< recorded at or after
  std::optional<time_ms> until;      ///< recorded before

  std::optional<std::string> channel = {}; ///< a Svix channel of the event
};

/// Where an attempt stands among all, newest first: a total order.
struct attempt_key {
  std::int64_t at = 0; ///< microseconds since 1970
  std::int64_t delivery = 0;
  std::int64_t number = 0;
};

struct attempt_page {
  std::vector<attempt_row> rows;
  std::optional<attempt_key> next; ///< nothing: no more
};

/// Which events: all that is set has to hold.
struct event_filter {
  std::optional<std::string> tenant;
  std::optional<std::string> type;
  std::optional<time_ms> since; ///< accepted at or after
  std::optional<time_ms> until; ///< accepted before

  std::optional<std::string> channel = {}; ///< a Svix channel of the event
};

} // namespace postrider::store
