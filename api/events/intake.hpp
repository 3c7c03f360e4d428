#pragma once

#include "api/common/call.hpp"
#include "core/limits/daily_intake.hpp"
#include "core/limits/intake_limits.hpp"

#include <atomic>
#include <chrono>
#include <optional>
#include <string>

namespace postrider::api {

/// What each tenant may send to this node. The tenants' own limits are read
/// again beside a call when they are older than `good_age`; a node that gets no
/// events asks nothing. Thread-safe.
class intake {
public:
  static constexpr std::chrono::seconds good_age{5};

  intake_limits limits;
  daily_intake days;

  /// Whoever gets true reads the rates, and then says `done`.
  bool begin_reading(intake_limits::time_point now);
  void done_reading() { reading_ = false; }

private:
  std::atomic<intake_limits::time_point> read_at_{
      intake_limits::time_point::min()};
  std::atomic<bool> reading_{false};
};

/// Counts an event of the tenant. 429 when it has sent all that it may for now;
/// where there is a limit, the answer says what is left of it.
std::optional<problem> refuse_flood(call& request, const std::string& tenant);

/// An engine that takes no more bytes of a tenant in a day than it may send:
/// what is above comes back as `over_quota` beside the others' results.
ports within_days(ports engine, const std::shared_ptr<intake>& of);

/// Exchanges what has come for what all nodes together have, if it is time.
void share_counts(const ports& engine, const std::shared_ptr<intake>& of);

} // namespace postrider::api
