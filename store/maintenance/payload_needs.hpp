#pragma once

#include "core/retention.hpp"
#include "core/uuid.hpp"
#include "store/pg/transaction.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <unordered_set>

namespace postrider::store {

/// Which of `events` have a scheduled or open delivery, or a letter that ended
/// on `letters_from` or later (nothing: whenever) at an endpoint that still
/// exists. The deliveries that publishing gave them have ids from `first` to
/// `last`, and the cost grows with that range.
///
/// The result is final only under the retention lock. `events` is ascending
/// and not empty.
std::unordered_set<uuid> needed_payloads(transaction& work,
                                         std::span<const uuid> events,
                                         std::int64_t first, std::int64_t last,
                                         std::optional<day> letters_from);

} // namespace postrider::store
