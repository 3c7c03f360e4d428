#include "core/ordering/withdrawal.hpp"

#include <algorithm>

namespace postrider {

std::optional<end_reason> withdrawal_of(const endpoint& to,
                                        std::int64_t delivery) {
  const auto place = std::find_if(to.withdrawn.begin(), to.withdrawn.end(),
                                  [delivery](std::int64_t one) {
                                    return one == delivery || one == -delivery;
                                  });
  if (place == to.withdrawn.end())
    return std::nullopt;
  return *place < 0 ? end_reason::payload_erased : end_reason::withdrawn;
}

bool is_erased(const endpoint& to, std::int64_t delivery) {
  return std::ranges::find(to.withdrawn, -delivery) != to.withdrawn.end();
}

bool has_erased(const endpoint& to) {
  return std::any_of(to.withdrawn.begin(), to.withdrawn.end(),
                     [](std::int64_t one) { return one < 0; });
}

} // namespace postrider
