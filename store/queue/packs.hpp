#pragma once

#include <string>
#include <string_view>

// SQL for successes that are stored many to a row of `postrider.success`. A
// packed delivery has exactly one attempt and no row in `attempt` or
// `delivery`, so a query for failures, retries or later attempts need not look
// at packs.
//
// Arguments are SQL expressions, never users' text. The queries have the
// markers of `attempt_days`.
namespace postrider::store::packs {

/// All members of a pack have the same block. Part of the stored format.
inline constexpr int block_bits = 12;

std::string block_of(std::string_view delivery);

/// A subquery with the attempts of one delivery, packed or not.
std::string attempts_of(std::string_view delivery);

/// The same for the deliveries in an array.
std::string attempts_among(std::string_view deliveries);

/// A subquery with an event's attempts, packed or not, for the deliveries from
/// `first` to `last`.
std::string attempts_of_event(std::string_view event, std::string_view first,
                              std::string_view last);

/// A query for packed attempts that meet `condition`, with the alias `alias`.
/// They include the first `rows` by `order`, which must be `at` or `block` and
/// a direction, and then by delivery in that direction. There may be more, so
/// the caller has to sort and cut them.
std::string leading(std::string_view columns, std::string_view alias,
                    std::string_view condition, std::string_view order,
                    std::string_view rows);

/// The columns of `postrider.attempt`.
inline constexpr std::string_view attempt_columns =
    "at, delivery, endpoint, event, duration_ms, partition, number, status, "
    "sent, final, outcome, reason, error, started_at, node, response, "
    "endpoint_version, sequence";

} // namespace postrider::store::packs
