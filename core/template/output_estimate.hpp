#pragma once

#include <cstddef>

namespace postrider::templates {

struct request_template;

/// Escaping makes a value at most this many times longer, as in `\u0001`.
inline constexpr std::size_t max_escape_growth = 6;

/// About how many bytes rendering handles, if every placeholder for the payload
/// selects all of it and little needs escaping. The output is at most
/// `max_escape_growth` times that. `field_size` bounds the event's other
/// values.
std::size_t estimate_output(const request_template& from,
                            std::size_t payload_size, std::size_t field_size);

} // namespace postrider::templates
