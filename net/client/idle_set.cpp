#include "net/client/idle_set.hpp"

#include <algorithm>

namespace postrider::net::client {

void idle_set::put(const connection_ptr& which) {
  origins_[which->where()].push_back(which);
  ++size_;
}

connection_ptr idle_set::take(const http_request& for_whom) {
  const auto found = origins_.find(for_whom);
  if (found == origins_.end() || found->second.empty())
    return nullptr;
  auto result = std::move(found->second.back());
  found->second.pop_back();
  --size_;
  return result;
}

void idle_set::remove(const pooled_connection& which) {
  const auto found = origins_.find(which.where());
  if (found == origins_.end())
    return;
  size_ -= std::erase_if(
      found->second, [&](const auto& each) { return each.get() == &which; });
}

std::vector<connection_ptr> idle_set::surplus(std::size_t most,
                                              steady::time_point since) const {
  std::vector<connection_ptr> out;
  for (const auto& [where, all] : origins_)
    for (std::size_t i = 0;
         i + most < all.size() && all[i]->idle_since() < since; ++i)
      out.push_back(all[i]);
  return out;
}

void idle_set::sweep() {
  std::erase_if(origins_, [](const auto& each) { return each.second.empty(); });
}

} // namespace postrider::net::client
