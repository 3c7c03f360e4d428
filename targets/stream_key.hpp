#pragma once

#include "core/model.hpp"

#include <string>

namespace postrider::targets {

/// The event's stream as text, for a broker that keeps order by key: the value
/// that the endpoint's `ordering_key` selects, as in `postrider.stream_of`.
/// Without one it is the endpoint's public id, or empty if the endpoint has
/// `ordering: none`, so that the broker may spread such messages.
std::string stream_key(const endpoint& to, const event_content& event);

} // namespace postrider::targets
