#include "actors/reader/content_loader.hpp"

#include "core/http/header_size.hpp"
#include "core/large_payload.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

namespace postrider::actors {

namespace {

// A result set is a second copy of its payloads, so each one is kept small.
constexpr std::int64_t payload_bytes_per_query = 2 << 20;
// Each can have 200 kB of headers.
constexpr std::size_t bulky_events_per_query = 8;

/// In the order of `wanted`, since a skipped event holds up those after it.
void load_bulky(store::reader& from, std::span<const uuid> wanted,
                const std::vector<store::bulky_event>& bulky, contents& into) {
  std::unordered_map<uuid, std::string_view> tenants;
  for (const auto& one : bulky)
    tenants.emplace(one.id, one.tenant);
  std::map<std::string_view, std::vector<uuid>> by_tenant;
  for (const auto& id : wanted)
    if (const auto found = tenants.find(id); found != tenants.end())
      by_tenant[found->second].push_back(id);
  for (const auto& [tenant, ids] : by_tenant) {
    std::span left{ids};
    for (std::size_t bytes = 0;
         !left.empty() && bytes < content_loader::tenant_share;) {
      const auto count = std::min(left.size(), bulky_events_per_query);
      auto loaded = from.events(left.first(count));
      for (const auto& [id, event] : loaded)
        bytes += size_of_headers(event->headers);
      into.events.merge(loaded);
      left = left.subspan(count);
    }
    into.skipped_events.insert(left.begin(), left.end());
  }
}

std::vector<std::int64_t>
other_members(const std::vector<endpoint_ptr>& loaded) {
  std::set<std::int64_t> others;
  for (const auto& one : loaded)
    others.insert(one->members.begin(), one->members.end());
  for (const auto& one : loaded)
    others.erase(one->id);
  return {others.begin(), others.end()};
}

} // namespace

void content_loader::load_events(store::reader& from,
                                 const content_query& asked,
                                 contents& into) const {
  std::vector<uuid> large;
  std::vector<store::bulky_event> bulky;
  for (std::size_t next = 0; next < asked.events.size();) {
    std::vector<uuid> ids;
    for (std::int64_t bytes = 0;
         next < asked.events.size() && bytes < payload_bytes_per_query;
         ++next) {
      if (const auto size = asked.sizes.at(next); is_large_payload(size)) {
        large.push_back(asked.events[next]);
      } else {
        ids.push_back(asked.events[next]);
        bytes += size;
      }
    }
    if (into.events.empty())
      into.events = from.events(ids, &bulky);
    else
      into.events.merge(from.events(ids, &bulky));
  }
  if (!bulky.empty())
    load_bulky(from, asked.events, bulky, into);
  for (const auto& id : large)
    if (auto event = from.event_without_payload(id))
      into.events.emplace(id, std::move(event));
}

void content_loader::load_endpoints(store::reader& from,
                                    const content_query& asked,
                                    contents& into) {
  if (asked.endpoints.empty())
    return;
  auto sizes = from.sizes_of(asked.endpoints);
  // The health clock asks for the same ones again, even if they are cached.
  std::ranges::shuffle(sizes, dice_);
  std::map<std::string_view, std::size_t> used;
  std::set<std::int64_t> groups;
  std::vector<std::int64_t> ids;
  for (const auto& one : sizes) {
    auto& bytes = used[one.tenant];
    if (groups.contains(one.group)) {
      ids.push_back(one.endpoint);
    } else if (bytes < tenant_share) {
      ids.push_back(one.endpoint);
      bytes += one.bytes;
      if (one.group != 0)
        groups.insert(one.group);
    } else {
      into.skipped_endpoints.insert(one.endpoint);
    }
  }
  into.endpoints = from.endpoints(ids);
  if (const auto others = other_members(into.endpoints); !others.empty())
    std::ranges::copy(from.endpoints(others),
                      std::back_inserter(into.endpoints));
}

endpoint_changes content_loader::load_changes(store::reader& from,
                                              std::int64_t version,
                                              int limit) const {
  endpoint_changes out{{}, version};
  const auto sizes = from.sizes_since(version, limit);
  if (sizes.empty())
    return out;
  std::size_t fitting = 0;
  for (std::size_t bytes = 0; fitting < sizes.size() && bytes < tenant_share;)
    bytes += sizes[fitting++].bytes;
  // Otherwise the limit stays, since more can have changed by now.
  if (fitting < sizes.size())
    limit = static_cast<int>(fitting);
  out.changed = from.endpoints_since(version, limit);
  out.more = std::ssize(out.changed) == limit;
  for (const auto& one : out.changed)
    out.version = std::max(out.version, one->version);
  return out;
}

} // namespace postrider::actors
