#include "store/sources/outbox/table_parking.hpp"

#include <algorithm>
#include <utility>

namespace postrider::store {

std::vector<std::string> table_parking::tenants() {
  std::vector<std::string> out;
  out.reserve(ids_.size());
  for (const auto& one : ids_)
    out.push_back(one.first);
  return out;
}

parked_size table_parking::size_of(const std::string& tenant) {
  const auto found = ids_.find(tenant);
  const auto count = found == ids_.end() ? 0 : found->second.size();
  return {count, count * row_overhead};
}

parked_size table_parking::total() {
  return {rows_.size(), rows_.size() * row_overhead};
}

void table_parking::add(std::span<const parked_row> rows) {
  for (const auto& [tenant, row] : rows) {
    ids_[tenant].push_back(row->id);
    rows_.add(row->id, {});
  }
}

std::vector<outbox_row> table_parking::first(const std::string& tenant,
                                             const outbox_limits& limits) {
  const auto found = ids_.find(tenant);
  if (found == ids_.end())
    return {};
  auto& queue = found->second;
  const auto count = std::min(limits.rows, queue.size());
  const std::vector<std::string> oldest{
      queue.begin(), queue.begin() + static_cast<std::ptrdiff_t>(count)};
  const auto unlocked = table_.unlocked_prefix(oldest);
  if (unlocked.empty())
    return {};
  std::vector<outbox_row> out;
  for (auto& row : table_.fetch_pending(unlocked, limits)) {
    if (row) {
      out.push_back(*std::move(row));
      continue;
    }
    const auto gone = queue.begin() + std::ssize(out);
    rows_.remove(*gone, {});
    queue.erase(gone);
  }
  if (queue.empty())
    ids_.erase(found);
  return out;
}

void table_parking::remove(const std::string& tenant, std::size_t count) {
  if (count == 0)
    return;
  auto& queue = ids_.at(tenant);
  for (; count > 0; --count, queue.pop_front())
    rows_.remove(queue.front(), {});
  if (queue.empty())
    ids_.erase(tenant);
}

} // namespace postrider::store
