#include "core/limits/throttle_board.hpp"

namespace postrider {

void throttle_board::note(const std::string& tenant, shared_resource resource,
                          time_point now) {
  const std::lock_guard lock{mutex_};
  ++totals_[static_cast<std::size_t>(resource)];
  auto found = entries_.find({tenant, resource});
  if (found == entries_.end()) {
    if (entries_.size() >= max_entries)
      return;
    found = entries_
                .emplace(std::pair{tenant, resource},
                         entry{tenant, resource, now, now})
                .first;
  }
  found->second.last = now;
  ++found->second.count;
}

std::vector<throttle_board::entry> throttle_board::current(time_point now) {
  const std::lock_guard lock{mutex_};
  std::erase_if(entries_, [now](const auto& one) {
    return now - one.second.last >= lifetime;
  });
  std::vector<entry> out;
  out.reserve(entries_.size());
  for (const auto& [key, one] : entries_)
    out.push_back(one);
  return out;
}

std::uint64_t throttle_board::total(shared_resource resource) const {
  const std::lock_guard lock{mutex_};
  return totals_[static_cast<std::size_t>(resource)];
}

} // namespace postrider
