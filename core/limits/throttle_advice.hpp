#pragma once

#include "core/limits/throttle_board.hpp"

#include <string_view>

namespace postrider {

/// What an operator is told about a throttled tenant, in one sentence each.
struct throttle_advice {
  std::string_view cause;
  std::string_view remedy;
};

throttle_advice advice_for(shared_resource resource);

} // namespace postrider
