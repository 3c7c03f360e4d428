#pragma once

#include "actors/messages.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace postrider::actors {

/// A delivery's place in the requests of an endpoint with `batch`.
struct batch_place {
  std::string item;      ///< encoded, until its request starts
  std::int64_t part = 0; ///< see `batch_splitter`
  /// Of a leader: all deliveries of its request in order, and the body's size.
  std::vector<std::int64_t> members;
  std::size_t bytes = 0;
};

/// A delivery's part in a request, from when it is taken from its queue.
enum class request_role : std::uint8_t {
  none,      ///< it waits
  leader,    ///< has the ticket, the rate token and the concurrency slot
  companion, ///< shares the leader's batch
};

/// A delivery that the driver of a partition has, waiting or in flight.
struct open_attempt {
  work what;
  time_point started{};     ///< not yet: the epoch
  std::int64_t version = 0; ///< of the endpoint, when it was encoded
  request_role role = request_role::none;
  bool running = false;
  std::int64_t ticket = 0; ///< of the attempt that runs
  bool overdue = false;    ///< had no answer at the last look either
  bool seated = false;     ///< takes a place of its tenant's in flight
  bool probe = false;      ///< of a circuit that is open in memory
  bool in_round = false;   ///< see `permit`
  int concurrency = 1;     ///< see `health_sign`
  batch_place batch = {};
  std::uint64_t span = 0; ///< of the attempt that runs; 0: not sampled
};

using batch_members = std::vector<open_attempt*>;

} // namespace postrider::actors
