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
    if (const auto node = by_id_.extract(id); node && has_ticket(node.mapped()))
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

  /// Starts `open` as part of the leader's request.
  static void join(open_attempt& open, const open_attempt& leader) {
    open.started = leader.started;
    open.version = leader.version;
    open.running = open.batch.is_companion = true;
    open.ticket = leader.ticket;
  }

  void stop(open_attempt& open) {
    if (has_ticket(open))
      by_ticket_.erase(open.ticket);
    open.running = open.batch.is_companion = false;
  }

  static bool has_ticket(const open_attempt& open) {
    return open.running && !open.batch.is_companion;
  }

  /// The deliveries of a batch that are still in its request, in order.
  batch_members members_of(const open_attempt& leader) {
    batch_members out;
    for (const auto id : leader.batch.members)
      if (const auto found = by_id_.find(id);
          found != by_id_.end() && found->second.running
          && found->second.ticket == leader.ticket)
        out.push_back(&found->second);
    return out;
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
    for (const auto& [id, open] : by_id_)
      if (open.running && open.what.row.endpoint == endpoint)
        ids.push_back(id);
    return ids;
  }

  std::int64_t last_ticket() const { return last_ticket_; }

  /// Continues the running attempts of an actor that crashed.
  void adopt(const std::vector<open_attempt>& running, std::int64_t ticket) {
    last_ticket_ = ticket;
    for (const auto& open : running)
      if (auto& kept = by_id_[open.what.row.id] = open; has_ticket(kept))
        by_ticket_.emplace(open.ticket, &kept);
  }

private:
  std::unordered_map<std::int64_t, open_attempt> by_id_;
  std::unordered_map<std::int64_t, open_attempt*> by_ticket_;
  std::int64_t last_ticket_ = 0;
};

} // namespace postrider::actors
