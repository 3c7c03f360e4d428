#include "store/ingest/route_cache.hpp"

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

/// An estimate for the nodes and allocations of a tenant or an entry.
constexpr std::size_t route_entry_overhead = 160;

/// No type has a space.
std::string joined_type_names(const route_cache::key& of) {
  std::string out{of.type};
  if (!of.original_type.empty())
    out.append(" ").append(of.original_type);
  return out;
}

} // namespace

route_cache::found route_cache::find(std::span<const key> keys) const {
  const std::lock_guard lock{mutex_};
  found out{version_, std::vector<routes>(keys.size()), {}};
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const auto tenant = tenants_.find(std::string{keys[i].tenant});
    if (tenant == tenants_.end()) {
      out.missing.push_back(i);
      continue;
    }
    const auto& [entries, bytes] = tenant->second;
    if (const auto entry = entries.find(joined_type_names(keys[i]));
        entry != entries.end())
      out.by_key[i] = entry->second;
    else if (bytes < max_tenant_bytes)
      out.missing.push_back(i);
  }
  return out;
}

void route_cache::add(std::int64_t version, const key& of, routes found) {
  auto names = joined_type_names(of);
  auto size = route_entry_overhead + names.size();
  if (found)
    for (const auto& one : *found)
      size += sizeof(route) + one.key_source.size();

  const std::lock_guard lock{mutex_};
  // A change that these routes lack may have been applied meanwhile.
  if (version != version_)
    return;
  if (bytes_ >= max_bytes)
    clear();
  auto& to = tenants_[std::string{of.tenant}];
  if (to.bytes == 0)
    size += route_entry_overhead + of.tenant.size();
  if (to.bytes < max_tenant_bytes
      && to.by_names.emplace(std::move(names), std::move(found)).second) {
    to.bytes += size;
    bytes_ += size;
  }
}

void route_cache::forget(std::string_view tenant) {
  const std::lock_guard lock{mutex_};
  erase(std::string{tenant});
}

void route_cache::note_version(std::int64_t version, time_point now) {
  const std::lock_guard lock{mutex_};
  latest_version_ = std::max(latest_version_, version);
  if (version == version_)
    compared_at_ = now;
}

std::optional<std::int64_t> route_cache::outdated_since(time_point now) {
  const std::lock_guard lock{mutex_};
  if (now - compared_at_ > max_silence)
    clear();
  return version_ < latest_version_ ? std::optional{version_} : std::nullopt;
}

void route_cache::update(
    std::int64_t version,
    const std::optional<std::vector<std::string>>& changed_tenants,
    time_point now) {
  const std::lock_guard lock{mutex_};
  if (version <= version_)
    return;
  if (changed_tenants)
    for (const auto& tenant : *changed_tenants)
      erase(tenant);
  else
    clear();
  version_ = version;
  compared_at_ = now;
}

std::size_t route_cache::bytes() const {
  const std::lock_guard lock{mutex_};
  return bytes_;
}

void route_cache::erase(const std::string& tenant) {
  if (const auto removed = tenants_.extract(tenant))
    bytes_ -= removed.mapped().bytes;
}

void route_cache::clear() {
  tenants_.clear();
  bytes_ = 0;
}

} // namespace postrider::store
