#include "actors/reader/endpoint_cache.hpp"

#include "core/http/header_size.hpp"
#include "core/template/request_template.hpp"

#include <algorithm>

namespace postrider::actors {

namespace {

std::size_t compiled_bytes(const templates::element& one) {
  auto bytes = sizeof one + one.constant.size() + one.text.tail.size();
  for (const auto& part : one.text.parts)
    bytes += sizeof part + part.first.size();
  for (const auto& item : one.items)
    bytes += compiled_bytes(item);
  return bytes;
}

std::size_t compiled_bytes(const templates::assignment& one) {
  auto bytes = sizeof one + (one.value ? compiled_bytes(*one.value) : 0);
  for (const auto& field : one.fields)
    bytes += compiled_bytes(field);
  return bytes;
}

/// Roughly, of the settings that can be large.
std::size_t settings_bytes(const endpoint& one) {
  auto bytes = size_of_headers(one.headers);
  for (const auto& secret : one.hidden)
    bytes += secret.size();
  if (one.extras && one.extras->identity)
    bytes += one.extras->identity->certificate.size();
  if (one.extras && one.extras->authorities)
    bytes += one.extras->authorities->pem.size();
  if (const auto* compiled = one.compiled_template.get()) {
    for (const auto& field : compiled->headers)
      bytes += compiled_bytes(field);
    if (compiled->body)
      bytes += compiled_bytes(*compiled->body);
    for (const auto& field : compiled->set)
      bytes += compiled_bytes(field);
  }
  return bytes;
}

bool is_expired(const std::weak_ptr<const endpoint>& copy) {
  return copy.expired();
}

} // namespace

bool endpoint_cache::entry::is_held() const {
  return latest.use_count() > 1 || !std::ranges::all_of(earlier, is_expired);
}

void endpoint_cache::put(const endpoint_ptr& one) {
  auto& [latest, earlier] = known_[one->id];
  std::erase_if(earlier, is_expired);
  if (latest.use_count() > 1)
    earlier.push_back(latest);
  latest = one;
  added_bytes_ += settings_bytes(*one);
}

endpoint_ptr endpoint_cache::find(std::int64_t id) const {
  const auto place = known_.find(id);
  return place == known_.end() ? nullptr : place->second.latest;
}

void endpoint_cache::trim() {
  if (added_bytes_ > bytes_between_trims) {
    added_bytes_ = 0;
    std::erase_if(known_, [](const auto& known) {
      const auto& one = *known.second.latest;
      return !known.second.is_held() && (one.group == 0 || one.deleted);
    });
  }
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
    put(one);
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
      put(one);
      out[one->partition].push_back(one);
    }
  return out;
}

} // namespace postrider::actors
