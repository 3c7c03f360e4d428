#pragma once

#include "api/common/call.hpp"
#include "core/uuid.hpp"

#include <chrono>
#include <optional>
#include <variant>
#include <vector>

namespace postrider::api {

/// An event that is stored, with an answer that is begun: an open object.
struct stored_event {
  uuid id;
  int deliveries = 0;
  int status = 201;
  json_writer body;
  std::vector<header> headers;
};

/// Until when a caller waits for the outcome of its event.
struct patience {
  std::chrono::steady_clock::time_point deadline;
  bool immediate = false; ///< passes the queue; waits only for first attempts
};

/// What `wait` in the query asks for, with a seat in the waiting room: 503 when
/// none is free, before anything is stored.
std::variant<std::optional<patience>, problem> take_seat(const call& request);

/// Answers when the deliveries of the event have ended, or when the time is up,
/// with how they stand then. Gives the seat back.
void wait_for_outcome(const call_ptr& request, stored_event event,
                      patience until);

} // namespace postrider::api
