#pragma once

#include <string>

// A letter is a dead letter or a cancellation that was neither retried to
// another end nor replayed. It keeps its event and its payload.
namespace postrider::store {

/// A condition on the attempt `d`, which the partial indexes repeat.
inline constexpr const char* undelivered_end =
    "d.final and d.outcome <> 'succeeded'";

/// SQL for the letters among the undelivered ends `d` of `table` that fit
/// `condition`. The columns are the event, the delivery, whether it was
/// cancelled, the reason and the endpoint. `since` is a constant time before
/// all those ends, which keeps earlier days out of the plan. A `day_set` with
/// all attempts of those deliveries can narrow it further.
std::string letters_among(const std::string& table,
                          const std::string& condition,
                          const std::string& since);

} // namespace postrider::store
