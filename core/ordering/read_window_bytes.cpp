// Keeps large payloads for slow endpoints from filling the prefetch buffer.
#include "core/ordering/read_window.hpp"

#include "core/large_payload.hpp"
#include "core/ordering/immediate.hpp"

#include <algorithm>

namespace postrider {

payload_budget::tenant read_window::tenant_of(std::int64_t endpoint) const {
  const auto group = groups_.find(endpoint);
  return group == groups_.end() ? payload_budget::tenant{} : group->second;
}

const payload_budget& read_window::budget_for(std::size_t size) const {
  return is_large_payload(size) ? large_bytes_ : bytes_;
}

bool read_window::payload_fits(std::int64_t endpoint, std::size_t size) const {
  // Payloads this small reach the row limits before the byte limit.
  if (size * limits_.rows <= limits_.bytes)
    return true;
  return budget_for(size).fits(tenant_of(endpoint), size, limits_.bytes);
}

/// Remembers a refusal, so that the row is not queried again until it fits.
bool read_window::admit_payload(const delivery& row) {
  const auto size = static_cast<std::size_t>(std::max(row.size, 0));
  if (payload_fits(row.endpoint, size)) {
    // Otherwise its followers would wait for room of the same size.
    if (!oversized_.empty())
      oversized_.erase(row.endpoint);
    return true;
  }
  oversized_[row.endpoint] = size;
  return false;
}

bool read_window::admit_headers(const delivery& row, std::size_t size) {
  auto& own = rows_.at(row.id);
  if (own.header_bytes > 0)
    return true;
  auto& of = totals_.at(row.endpoint);
  // Not `of.bytes`, which includes the payloads of the rows behind this one.
  if (of.header_bytes > byte_share() && !row.trial && !is_immediate(row))
    return false;
  const auto whole = size + static_cast<std::size_t>(own.size);
  const auto needed = is_large_payload(whole) ? size : whole;
  if (!payload_fits(row.endpoint, needed)) {
    oversized_[row.endpoint] = needed;
    return false;
  }
  own.header_bytes = size;
  of.header_bytes += size;
  of.bytes += size;
  bytes_.add(tenant_of(row.endpoint), size);
  return true;
}

void read_window::put_off(const delivery& row) {
  if (row.trial) {
    trials_.emplace(row.endpoint, probe_read{row.partition, row.attempts == 0});
  } else if (row.due == 0) {
    // Not `refresh_skipped`, which would walk all of them for each row.
    if (!lagging_.contains(row.endpoint))
      skipped_.insert(std::ranges::lower_bound(skipped_, row.endpoint),
                      row.endpoint);
    fall_behind(row);
  }
  give_back(row);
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
