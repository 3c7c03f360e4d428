#pragma once

#include "api/common/call.hpp"
#include "store/catalog/deliveries/operations.hpp"

#include <variant>

namespace postrider::api {

/// What a caller wants to have delivered again, and how fast.
struct replay_wish {
  store::replay_filter of;
  double rate = 500; ///< deliveries a second, at most
  bool dry_run = false;
};

/// The body of `POST /v1/replays`; a key of one tenant narrows it.
std::variant<replay_wish, problem> read_replay(const call& request);

/// The body of `POST /v1/events/{id}/replay`, which may be absent.
std::variant<replay_wish, problem> read_event_replay(const call& request);

/// The body of `POST /v1/endpoints/{id}/recover`, which may be absent. It sets
/// only the times and the rate.
std::variant<replay_wish, problem> read_recovery(const call& request);

} // namespace postrider::api
