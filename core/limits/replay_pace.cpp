#include "core/limits/replay_pace.hpp"

#include <algorithm>
#include <cmath>
#include <set>

namespace postrider {

namespace {

/// Enough to keep the receiver busy, two seconds of its recent throughput, and
/// a fifth of a queue that has other deliveries.
int window_of(const replay_backlog& backlog, double finished) {
  const auto wanted =
      2.0 * backlog.parallel + 2 * finished + backlog.ahead / 4.0;
  return static_cast<int>(std::clamp<double>(wanted, replay_pace::least_window,
                                             replay_pace::max_waiting));
}

int room_in(const replay_lane& lane) {
  return std::max(std::max(lane.window, replay_pace::least_window)
                      - static_cast<int>(lane.waiting.size()),
                  0);
}

/// Waiting for a quarter of the window saves scans.
bool is_worth_a_scan(const replay_lane& lane) {
  return room_in(lane) >= std::max(lane.window / 4, 1);
}

} // namespace

void replay_pace::observe(std::chrono::milliseconds now,
                          const std::map<std::int64_t, replay_backlog>& found) {
  const std::chrono::duration<double> elapsed = now - observed_at;
  const auto decay = std::exp(-std::max(elapsed.count(), 0.0));
  observed_at = now;
  std::ptrdiff_t total = 0;
  for (const auto& [endpoint, backlog] : found)
    total += std::ssize(backlog.waiting);
  const replay_backlog nothing;
  bool ran_dry = false;
  for (auto& [endpoint, lane] : lanes) {
    const auto own = found.find(endpoint);
    const auto& backlog = own == found.end() ? nothing : own->second;
    const auto left = std::ssize(lane.waiting) - std::ssize(backlog.waiting);
    ran_dry = ran_dry || (left > 0 && backlog.waiting.empty());
    lane.waiting = backlog.waiting;
    lane.finished = lane.finished * decay + static_cast<double>(left);
    lane.window =
        total >= max_waiting ? least_window : window_of(backlog, lane.finished);
  }
  wait = ran_dry ? shortest_wait : std::min(wait * 2, longest_wait);
  std::erase_if(lanes, [](const auto& entry) {
    const auto& lane = entry.second;
    return !lane.behind && lane.waiting.empty() && lane.finished < 2;
  });
}

int replay_pace::room(std::int64_t endpoint) const {
  const auto own = lanes.find(endpoint);
  return own == lanes.end() ? least_window : room_in(own->second);
}

std::optional<replay_place> replay_pace::start() const {
  std::set<std::int64_t> full_groups;
  for (const auto& [endpoint, lane] : lanes)
    if (lane.behind && lane.group != 0 && !is_worth_a_scan(lane))
      full_groups.insert(lane.group);
  // The rearmost goes first, so that it catches up and shares the next scans.
  auto first = head;
  for (const auto& [endpoint, lane] : lanes)
    if (lane.behind && is_worth_a_scan(lane)
        && !full_groups.contains(lane.group))
      first = std::min(first, *lane.behind);
  return first == replay_place::end() ? std::nullopt : std::optional{first};
}

std::vector<std::size_t>
replay_pace::admit(std::span<const replay_candidate> found,
                   const replay_place& from, const replay_place& to) {
  // Those that get nothing more from this scan. Groups have negative ids.
  std::set<std::int64_t> stopped;
  const auto stop = [&](std::int64_t endpoint, std::int64_t group) {
    stopped.insert(endpoint);
    if (group != 0)
      stopped.insert(group);
  };
  for (const auto& [endpoint, lane] : lanes)
    if (lane.behind && *lane.behind < from)
      stop(endpoint, lane.group);

  std::vector<std::size_t> out;
  std::map<std::int64_t, int> taken;
  auto previous = from;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const auto& one = found[i];
    if (i > 0 && found[i - 1].place < one.place)
      previous = found[i - 1].place;
    auto own = lanes.find(one.endpoint);
    const auto place =
        own == lanes.end() ? head : own->second.behind.value_or(head);
    if (one.place <= place || stopped.contains(one.endpoint))
      continue;
    if (own == lanes.end() && one.competes && lanes.size() < max_lanes)
      own = lanes.try_emplace(one.endpoint).first;
    const bool full = one.competes && own != lanes.end()
                      && taken[one.endpoint] >= room_in(own->second);
    if (full || stopped.contains(one.group)) {
      auto& lane = lanes[one.endpoint];
      lane.behind = std::max(place, previous);
      lane.group = one.group;
      stop(one.endpoint, one.group);
    } else {
      ++taken[one.endpoint];
      out.push_back(i);
    }
  }

  head = std::max(head, to);
  for (auto& [endpoint, lane] : lanes) {
    if (lane.behind && !stopped.contains(endpoint))
      lane.behind = std::max(*lane.behind, to);
    if (lane.behind == head && !stopped.contains(endpoint))
      lane.behind.reset();
  }
  return out;
}

void replay_pace::queued(std::int64_t endpoint, std::int64_t delivery) {
  if (lanes.contains(endpoint) || lanes.size() < max_lanes)
    lanes[endpoint].waiting.push_back(delivery);
}

replay_place replay_pace::rear() const {
  auto out = head;
  for (const auto& [endpoint, lane] : lanes)
    out = std::min(out, lane.behind.value_or(head));
  return out;
}

void replay_pace::skip_to(const replay_place& place) {
  head = std::max(head, place);
  for (auto& [endpoint, lane] : lanes)
    if (lane.behind)
      lane.behind = std::max(*lane.behind, place);
}

} // namespace postrider
