#include "core/supervision/connection_board.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace postrider {

bool connection_board::entry::is_missing() const {
  return refused
         || (failures >= 3 && last_failure - first_failure >= settle_time);
}

void connection_board::failed(key who, const connection_user& user,
                              std::string cause, time_point now) {
  const std::lock_guard lock{mutex_};
  const auto [at, is_new] = entries_.try_emplace(who);
  auto& one = at->second;
  if (is_new) {
    one.user = user;
    one.created = now;
    next_probe_ = now;
  }
  if (one.failures == 0)
    one.first_failure = now;
  one.failures = std::min(one.failures + 1, 3);
  one.last_failure = now;
  one.cause = std::move(cause);
}

bool connection_board::succeeded(key who, time_point now) {
  const std::lock_guard lock{mutex_};
  const auto at = entries_.find(who);
  if (at == entries_.end())
    return true;
  auto& one = at->second;
  one.failures = 0;
  if (one.user.has_several && now - one.last_failure < settle_time)
    return false;
  entries_.erase(at);
  // The cause may be gone for the others too.
  next_probe_ = now;
  return true;
}

void connection_board::forget(key who) {
  const std::lock_guard lock{mutex_};
  entries_.erase(who);
}

std::optional<std::string> connection_board::backoff(key who,
                                                     time_point now) const {
  const std::lock_guard lock{mutex_};
  const auto at = entries_.find(who);
  if (at == entries_.end() || at->second.failures < 3)
    return std::nullopt;
  const auto& one = at->second;
  const auto pause = std::clamp<time_point::duration>(
      (one.last_failure - one.first_failure) / 2, milliseconds{50},
      milliseconds{1'000});
  if (now >= one.last_failure + pause)
    return std::nullopt;
  return one.cause;
}

std::vector<std::string_view>
connection_board::probe_due(time_point now) const {
  const std::lock_guard lock{mutex_};
  std::vector<std::string_view> names;
  for (const auto& [who, one] : entries_)
    if (now >= next_probe_ && names.size() < max_probe_logins)
      names.push_back(one.user.name);
  if (names.empty() && !worker_outage_.empty() && now >= next_probe_)
    names.emplace_back("prober");
  return names;
}

void connection_board::probed(time_point began,
                              const std::optional<login_refusal>& refusal,
                              time_point now) {
  const std::lock_guard lock{mutex_};
  worker_outage_ = refusal && refusal->by_worker ? refusal->cause : "";
  // One that fails although logins work stays.
  std::erase_if(entries_, [&](const auto& item) {
    const auto& one = item.second;
    return !refusal && (one.refused || now - one.last_failure >= settle_time);
  });
  for (auto& [who, one] : entries_)
    if (refusal && one.created <= began) {
      one.refused = true;
      one.cause = refusal->cause;
    }
  // Keeps a request for a probe that was made during this one.
  if (next_probe_ <= began)
    next_probe_ = now + (refusal ? probe_pause_ : longest_probe_pause);
  probe_pause_ = refusal ? std::min(probe_pause_ * 2, longest_probe_pause)
                         : shortest_probe_pause;
}

void connection_board::heartbeat(peer_health peers, bool delivers,
                                 milliseconds patience, time_point now) {
  const std::lock_guard lock{mutex_};
  peers_ = peers;
  delivers_ = delivers;
  yielding_ = yielding_ && peers.can_deliver;
  const bool should_yield =
      peers.can_deliver && most_serious() >= connection_need::delivery;
  if (should_yield == yielding_)
    return changing_since_.reset();
  changing_since_ = changing_since_.value_or(now);
  if (now - *changing_since_ < (yielding_ ? 2 * patience : patience))
    return;
  yielding_ = should_yield;
  changing_since_.reset();
}

void connection_board::heartbeat_failed() {
  const std::lock_guard lock{mutex_};
  changing_since_.reset();
}

connection_need connection_board::most_serious() const {
  auto most = connection_need::none;
  for (const auto& [who, one] : entries_) {
    const bool is_unused =
        !delivers_ && one.user.need >= connection_need::delivery;
    if (one.is_missing())
      most = std::max(most,
                      is_unused ? connection_need::background : one.user.need);
  }
  return most;
}

connection_status connection_board::status() const {
  const std::lock_guard lock{mutex_};
  connection_status out;
  out.missing = most_serious();
  // Taking the last usable node out of service would make matters worse.
  out.ready =
      out.missing == connection_need::none
      || (out.missing == connection_need::background && !peers_.can_replace);
  out.yields_partitions = yielding_;
  std::set<std::string_view> names;
  std::string_view cause;
  for (const auto& [who, one] : entries_)
    if (one.is_missing()) {
      names.insert(one.user.name);
      cause = one.cause;
    }
  out.yields_sources = peers_.can_replace && names.contains("ingest");
  // Which users need the worker, and their errors, vary with each statement.
  if (!worker_outage_.empty()) {
    out.ready = false;
    out.cause = worker_outage_;
    return out;
  }
  for (const auto name : names)
    out.cause.append(out.cause.empty() ? "no database connection for " : ", ")
        .append(name);
  if (!names.empty())
    out.cause.append(": ").append(cause);
  return out;
}

std::size_t connection_board::broken() const {
  const std::lock_guard lock{mutex_};
  return static_cast<std::size_t>(std::ranges::count_if(
      entries_, [](const auto& item) { return item.second.failures > 0; }));
}

} // namespace postrider
