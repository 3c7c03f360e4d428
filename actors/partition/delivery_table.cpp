#include "actors/partition/delivery_table.hpp"

#include <utility>

namespace postrider::actors {

void delivery_table::add(const work& what) {
  by_id_.emplace(what.row.id, open_attempt{what});
  queues_.add(what.row);
}

open_attempt* delivery_table::take() {
  const auto row = queues_.take();
  if (!row)
    return nullptr;
  auto& open = at(row->id);
  open.role = request_role::leader;
  return &open;
}

void delivery_table::put_back(open_attempt& leader) {
  leader.role = request_role::none;
  queues_.put_back(leader.what.row);
}

void delivery_table::requeue(open_attempt& open) {
  queues_.add(open.what.row);
  leave_request(open);
}

void delivery_table::start(open_attempt& leader, const batch_members& members,
                           time_point now) {
  by_ticket_.emplace(++last_ticket_, &leader);
  leader.overdue = false;
  for (auto* open : members) {
    open->started = now;
    open->version = leader.what.to->version;
    open->running = true;
    open->ticket = last_ticket_;
  }
}

void delivery_table::stop(open_attempt& open) {
  if (std::exchange(open.running, false) && open.role == request_role::leader)
    by_ticket_.erase(open.ticket);
}

void delivery_table::members_of(open_attempt& leader, batch_members& out) {
  out.clear();
  if (leader.batch.members.empty())
    out.push_back(&leader);
  for (const auto id : leader.batch.members)
    if (const auto found = by_id_.find(id);
        found != by_id_.end() && found->second.running
        && found->second.ticket == leader.ticket)
      out.push_back(&found->second);
}

void delivery_table::release(open_attempt& open) {
  const auto id = open.what.row.id;
  stop(open);
  leave_request(open);
  by_id_.erase(id);
  restart_.release(id);
}

void delivery_table::leave_request(open_attempt& open) {
  const auto& row = open.what.row;
  const auto role = std::exchange(open.role, request_role::none);
  if (role == request_role::leader)
    queues_.finish(row.endpoint, row.stream);
  else if (role == request_role::companion)
    queues_.finish_companion(row.endpoint, row.stream);
}

void delivery_table::adopt(const flights& left) {
  inbox_ = left.inbox;
  last_ticket_ = left.tickets;
  for (const auto& open : left.open) {
    const auto& row = open.what.row;
    auto& kept = by_id_[row.id] = open;
    restart_.inherit(row.id);
    if (open.role == request_role::companion) {
      queues_.adopt_companion(row);
    } else {
      queues_.adopt(row);
      by_ticket_.emplace(open.ticket, &kept);
    }
  }
}

flights delivery_table::hand_over() {
  flights left{{}, inbox_, last_ticket_};
  for (auto& [id, open] : by_id_)
    if (open.running)
      left.open.push_back(std::move(open));
  return left;
}

} // namespace postrider::actors
