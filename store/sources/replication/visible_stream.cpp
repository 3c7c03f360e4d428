#include "store/sources/replication/visible_stream.hpp"

#include <algorithm>
#include <thread>
#include <utility>

namespace postrider::store {

std::optional<pgoutput::message> visible_stream::next(time_point deadline) {
  using namespace std::chrono_literals;
  if (!held_)
    held_ = changes_.next(deadline);
  if (!held_)
    return std::nullopt;
  if (const auto* begin = std::get_if<pgoutput::begin>(&*held_)) {
    transaction_ = *begin;
    // After 2^31 transactions, a new id would look like an old one.
    if (std::chrono::steady_clock::now() - snapshot_at_ > 1min)
      snapshot_ = {};
  } else if (std::holds_alternative<pgoutput::commit>(*held_)) {
    transaction_.reset();
  } else if (std::holds_alternative<pgoutput::insert>(*held_)) {
    if (!transaction_)
      throw error{error::kind::broken,
                  "the server sent a row outside a transaction"};
    if (!await_visibility(transaction_->transaction, deadline))
      return std::nullopt;
  }
  return std::exchange(held_, std::nullopt);
}

std::chrono::steady_clock::duration visible_stream::held_for() const {
  const auto now = std::chrono::steady_clock::now();
  return now - held_since_.value_or(now);
}

bool visible_stream::await_visibility(std::uint32_t id, time_point deadline) {
  using clock = std::chrono::steady_clock;
  while (!snapshot_.sees(id)) {
    if (snapshot_at_ >= deadline)
      return false;
    // Each pause doubles the wait so far.
    std::this_thread::sleep_until(
        std::min(clock::now() + held_for(), deadline));
    snapshot_at_ = clock::now();
    held_since_ = held_since_.value_or(snapshot_at_);
    snapshot_ = transaction_snapshot::current(database_);
  }
  held_since_.reset();
  return true;
}

} // namespace postrider::store
