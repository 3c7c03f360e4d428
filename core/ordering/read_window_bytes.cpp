// Keeps large payloads for slow endpoints from filling the prefetch buffer.
#include "core/ordering/read_window.hpp"

#include <algorithm>

namespace postrider {

bool read_window::payload_fits(std::int64_t endpoint, std::size_t size) const {
  // Payloads this small reach the row limits before the byte limit.
  if (size * limits_.rows <= limits_.bytes)
    return true;
  // The last eighth is reserved for progressively smaller payloads.
  const auto free = limits_.bytes - std::min(limits_.bytes, bytes_);
  if (free < limits_.bytes / 8 && size > free / 8)
    return false;
  // A tenant gets three quarters of what the other tenants leave.
  const auto group = groups_.find(endpoint);
  if (group == groups_.end())
    return true;
  const auto used = group_bytes_.find(group->second);
  return used == group_bytes_.end() || used->second <= 3 * free;
}

/// Remembers a refusal, so that the row is not queried again until it fits.
bool read_window::admit_payload(const delivery& row) {
  const auto size = static_cast<std::size_t>(std::max(row.size, 0));
  if (payload_fits(row.endpoint, size))
    return true;
  oversized_[row.endpoint] = size;
  return false;
}

bool read_window::awaits_bytes(std::int64_t endpoint) const {
  const auto refused = oversized_.find(endpoint);
  return refused != oversized_.end()
         && !payload_fits(endpoint, refused->second);
}

void read_window::prune_oversized() {
  std::erase_if(oversized_, [this](const auto& refused) {
    return payload_fits(refused.first, refused.second);
  });
}

} // namespace postrider
