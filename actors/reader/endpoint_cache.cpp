#include "actors/reader/endpoint_cache.hpp"

namespace postrider::actors {

endpoint_ptr endpoint_cache::find(std::int64_t id) const {
  const auto place = known_.find(id);
  return place == known_.end() ? nullptr : place->second;
}

void endpoint_cache::trim() {
  if (known_.size() <= most && groups_.size() <= most)
    return;
  known_.clear();
  groups_.clear();
}

std::span<const std::int64_t>
endpoint_cache::members(std::int64_t group) const {
  const auto place = groups_.find(group);
  return place == groups_.end() ? std::span<const std::int64_t>{}
                                : place->second;
}

void endpoint_cache::add(const std::vector<endpoint_ptr>& loaded) {
  for (const auto& one : loaded) {
    known_.insert_or_assign(one->id, one);
    if (one->group != 0)
      groups_.insert_or_assign(one->group, one->members);
  }
}

std::map<std::uint16_t, std::vector<endpoint_ptr>>
endpoint_cache::refresh(const endpoint_changes& news) {
  std::map<std::uint16_t, std::vector<endpoint_ptr>> out;
  version_ = news.version;
  for (const auto& one : news.changed)
    if (one->group != 0 && (groups_.contains(one->group) || find(one->id)))
      groups_.insert_or_assign(one->group, one->members);
  for (const auto& one : news.changed)
    if (known_.contains(one->id) || groups_.contains(one->group)) {
      known_.insert_or_assign(one->id, one);
      out[one->partition].push_back(one);
    }
  return out;
}

} // namespace postrider::actors
