#pragma once

#include "actors/partition/open_attempt.hpp"

#include <cstdint>
#include <unordered_map>
#include <vector>

namespace postrider::actors {

/// The deliveries that a partition holds, and which of them are being sent.
/// Each attempt gets a ticket, so that a late result is not taken for that of
/// the delivery's next attempt.
class in_flight {
public:
  bool contains(std::int64_t id) const { return by_id_.contains(id); }
  open_attempt& at(std::int64_t id) { return by_id_.at(id); }
  void add(const work& what) {
    by_id_.emplace(what.row.id, open_attempt{what});
  }
  void erase(std::int64_t id) {
    if (const auto node = by_id_.extract(id); node && node.mapped().running)
      by_ticket_.erase(node.mapped().ticket);
  }
  auto begin() { return by_id_.begin(); }
  auto end() { return by_id_.end(); }

  void start(open_attempt& open, time_point now) {
    open.started = now;
    open.version = open.what.to->version;
    open.running = true;
    open.ticket = ++last_ticket_;
    by_ticket_.emplace(open.ticket, &open);
  }

  void stop(open_attempt& open) {
    open.running = false;
    by_ticket_.erase(open.ticket);
  }

  /// Null once the attempt has stopped.
  open_attempt* find_ticket(std::int64_t ticket) {
    const auto found = by_ticket_.find(ticket);
    return found == by_ticket_.end() ? nullptr : found->second;
  }

  bool is_running(std::int64_t id) const {
    const auto found = by_id_.find(id);
    return found != by_id_.end() && found->second.running;
  }

  std::vector<std::int64_t> running_of(std::int64_t endpoint) const {
    std::vector<std::int64_t> ids;
    for (const auto& [ticket, open] : by_ticket_)
      if (open->what.row.endpoint == endpoint)
        ids.push_back(open->what.row.id);
    return ids;
  }

  std::int64_t last_ticket() const { return last_ticket_; }

  /// Continues the running attempts of an actor that crashed.
  void adopt(const std::vector<open_attempt>& running, std::int64_t ticket) {
    last_ticket_ = ticket;
    for (const auto& open : running)
      by_ticket_.emplace(open.ticket, &(by_id_[open.what.row.id] = open));
  }

private:
  std::unordered_map<std::int64_t, open_attempt> by_id_;
  std::unordered_map<std::int64_t, open_attempt*> by_ticket_;
  std::int64_t last_ticket_ = 0;
};

} // namespace postrider::actors
