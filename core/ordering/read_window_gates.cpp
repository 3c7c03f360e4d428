#include "core/ordering/read_window.hpp"

#include <algorithm>
#include <utility>

// How an endpoint is read by the word of its breaker, and what is for a tenant.

namespace postrider {

namespace {

// Endpoints whose group is remembered though nothing of them is here.
constexpr std::size_t most_groups = 50'000;

} // namespace

void read_window::set_gate(std::uint16_t partition, std::int64_t endpoint,
                           read_gate how,
                           std::span<const std::int64_t> given_back,
                           bool unattempted, bool reread) {
  for (const auto id : given_back) {
    if (const auto place = rows_.find(id);
        place != rows_.end() && place->second.due != 0)
      reread_due(endpoint, place->second.due);
    leave(id);
  }
  if (how != read_gate::park)
    end_due_lag(endpoint);
  trials_.erase(endpoint);
  std::erase_if(empty_trials_,
                [&](const auto& one) { return one.endpoint == endpoint; });
  if (how == read_gate::trial) {
    trials_.emplace(endpoint, probe_read{partition, unattempted});
    return;
  }
  if (const auto had = lagging_.find(endpoint); had != lagging_.end()) {
    reopened_ -= had->second.held;
    lagging_.erase(had);
    share_turns_.remove(endpoint);
  }
  if (how != read_gate::hold || reread) {
    // What has left the window may stand anywhere: from the beginning.
    lag of{partition, 0};
    of.gate = ++gates_;
    of.parked = how == read_gate::park;
    of.held = how == read_gate::reopen;
    reopened_ += of.held;
    if (of.held && totals_.contains(endpoint))
      for (const auto& [id, row] : rows_)
        if (row.endpoint == endpoint)
          of.before.insert(id);
    lagging_.emplace(endpoint, std::move(of));
    share_turns_.add(endpoint, tenant_of(endpoint).value_or(0));
  }
  refresh_skipped();
}

std::vector<read_window::done_gate> read_window::gates_done() {
  auto out = std::exchange(empty_trials_, {});
  if (reopened_ == 0)
    return out;
  for (auto place = lagging_.begin(); place != lagging_.end();) {
    const auto& of = place->second;
    // The cursor may be far from what they have written.
    if (of.held && of.before.empty() && of.releasing.empty() && of.last
        && of.after >= std::max(cursor_, *of.last) && !late_.pending()) {
      out.push_back({of.partition, place->first});
      share_turns_.remove(place->first);
      place = lagging_.erase(place);
      --reopened_;
    } else {
      ++place;
    }
  }
  refresh_skipped();
  return out;
}

/// Whoever saw the endpoint as it was had its id before that changed, so
/// before the first snapshot that was asked for after the word to reopen.
void read_window::learn_settled() {
  for (auto& [endpoint, of] : lagging_) {
    if (of.held && of.settled == 0 && of.asked)
      of.settled = late_.next();
    if (of.settled != 0 && !of.last && late_.ended_below() >= of.settled)
      of.last = allocated_;
  }
}

std::map<std::uint16_t, std::vector<std::int64_t>> read_window::lingering() {
  std::map<std::uint16_t, std::vector<std::int64_t>> out;
  for (auto& [id, row] : rows_) {
    row.lingering = row.seen;
    if (std::exchange(row.seen, true))
      out[row.partition].push_back(id);
  }
  return out;
}

std::map<std::int64_t, std::set<std::int64_t>>
read_window::ids_of(const std::set<std::int64_t>& endpoints) const {
  std::map<std::int64_t, std::set<std::int64_t>> out;
  for (const auto& [id, row] : rows_)
    if (endpoints.contains(row.endpoint))
      out[row.endpoint].insert(id);
  return out;
}

void read_window::disowned(std::int64_t id) {
  const auto place = rows_.find(id);
  if (place == rows_.end() || !place->second.lingering)
    return;
  delivery row;
  row.id = id;
  row.endpoint = place->second.endpoint;
  row.due = place->second.due;
  row.partition = place->second.partition;
  give_back(row);
}

std::size_t read_window::assign(std::int64_t endpoint, std::uint64_t group) {
  if (groups_.size() > most_groups) {
    const auto is_idle = [&](const auto& one) {
      return !totals_.contains(one.first);
    };
    std::erase_if(groups_, is_idle);
    std::erase_if(widened_, is_idle);
  }
  has_several_groups_ =
      has_several_groups_
      || (!groups_.empty() && groups_.begin()->second != group);
  if (!groups_.try_emplace(endpoint, group).second)
    return std::numeric_limits<std::size_t>::max();
  for (auto* turns : {&share_turns_, &due_turns_})
    if (turns->contains(endpoint))
      turns->add(endpoint, group);
  const auto has = held_by(endpoint);
  const auto size = has.rows == 0 ? 0 : has.bytes / has.rows;
  const bool fits =
      budget_for(size).used_by(group) == 0 || payload_fits(endpoint, size);
  const auto keep = fits ? group_share(endpoint) : 0;
  group_rows_[group] += has.rows;
  bytes_.attribute(group, has.bytes - has.large_bytes);
  large_bytes_.attribute(group, has.large_bytes);
  return keep;
}

/// The whole share while a quarter of the group's part of the window is free;
/// then less, so that any number of endpoints that get nothing done leave room
/// for another of their group. Nothing when there is none left.
std::size_t read_window::group_share(std::int64_t endpoint,
                                     std::size_t coming) const {
  const auto place = groups_.find(endpoint);
  if (place == groups_.end())
    return whole_share(endpoint);
  const auto part = limits_.rows * 3 / 4;
  const auto rows = group_rows_.find(place->second);
  const auto taken = coming + (rows == group_rows_.end() ? 0 : rows->second);
  if (taken >= part)
    return 0;
  const auto free = std::min(1.0, static_cast<double>(part - taken) * 4
                                      / static_cast<double>(part));
  const auto whole = static_cast<double>(whole_share(endpoint));
  return std::max<std::size_t>(
      1, static_cast<std::size_t>(whole * free * free * free));
}

} // namespace postrider
