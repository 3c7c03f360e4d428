#pragma once

#include "core/retention.hpp"

#include <chrono>
#include <cstdint>

// Removes payloads at the end of their lifetime, by emptying them in place.
//
// No index finds them, because every event would pay for it. Instead a scan
// follows the new events while the installation or a tenant has a lifetime
// (payload_scan.hpp), and publishing puts an event with one of its own in
// `payload_check`. Either way it is reviewed under the lifetimes of that moment
// (payload_review.hpp), and goes to `payload_check` for later if it must stay.
// The space is returned by day_compactor.hpp.
namespace postrider::store {

class session;

struct payload_expiry_step {
  std::chrono::milliseconds pause; ///< until the next step
  std::int64_t removed = 0;
};

/// Does one short transaction, unless another node is at it. Throws `error`.
payload_expiry_step expire_payloads(session& link,
                                    const retention_rules& rules);

} // namespace postrider::store
