#include "core/limits/fair_division.hpp"

#include <algorithm>

namespace postrider {

namespace {

/// Raises the parts together, each at most to its bound. Returns what is left.
int fill_parts(std::vector<int>& parts, const std::vector<int>& bounds,
               int left, std::size_t first) {
  while (left > 0) {
    int open = 0;
    for (std::size_t i = 0; i < parts.size(); ++i)
      open += parts[i] < bounds[i] ? 1 : 0;
    if (open == 0)
      break;
    const int each = std::max(1, left / open);
    for (std::size_t turn = 0; turn < parts.size(); ++turn) {
      const auto i = (first + turn) % parts.size();
      const int more =
          std::clamp(bounds[i] - parts[i], 0, std::min(each, left));
      parts[i] += more;
      left -= more;
    }
  }
  return left;
}

} // namespace

std::vector<int> divide_fairly(int amount, const std::vector<int>& wanted,
                               std::size_t first) {
  std::vector<int> parts(wanted.size());
  const int left = fill_parts(parts, wanted, amount, first);
  fill_parts(parts, std::vector<int>(wanted.size(), amount), left, first);
  return parts;
}

std::size_t first_node_of(std::string_view tenant) {
  std::size_t sum = 0;
  for (const char c : tenant)
    sum = (sum * 31 + static_cast<unsigned char>(c)) % 1'000'003;
  return sum;
}

int even_part(int amount, int nodes, int rank, std::string_view tenant) {
  return divide_fairly(amount,
                       std::vector<int>(static_cast<std::size_t>(nodes)),
                       first_node_of(tenant))
      .at(static_cast<std::size_t>(rank));
}

} // namespace postrider
