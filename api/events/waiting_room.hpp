#pragma once

#include "api/ports.hpp"
#include "core/retry/outcome_watch.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <string>

namespace postrider::api {

/// Where calls wait for the deliveries of an event to end. This node tells of
/// those that it has brought; for those of others one question asks for all
/// that wait, twice a second. At most 1000 wait, of one tenant a quarter of
/// them. Thread-safe.
class waiting_room {
public:
  using clock = std::chrono::steady_clock;

  explicit waiting_room(ports engine);
  ~waiting_room();
  waiting_room(const waiting_room&) = delete;
  waiting_room& operator=(const waiting_room&) = delete;

  /// Takes a seat, before the event is there: what ends from then on is noted.
  /// False when there is none for the tenant, or for the platform where it is
  /// empty. Whoever has one gives it back.
  bool enter(const std::string& tenant);
  void leave(const std::string& tenant);

  /// Calls `then` once, at once or on another thread: when so many deliveries
  /// of the event have ended, as far as is known, or at the end of the time.
  /// False, and no call, when nobody waits any more.
  bool wait(const uuid& event, int deliveries, clock::time_point until,
            std::function<void()> then);

  /// Nobody waits any longer: this node is being stopped.
  void close();

private:
  class impl;
  std::shared_ptr<impl> impl_;
};

} // namespace postrider::api
