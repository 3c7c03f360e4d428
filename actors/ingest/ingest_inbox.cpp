#include "actors/ingest/ingest_inbox.hpp"

#include <caf/send.hpp>

#include <utility>

namespace postrider::actors {

void ingest_inbox::put(ingest_call_ptr call) {
  std::unique_lock lock{mutex_};
  if (!taker_) {
    lock.unlock();
    call->finish(ingest_status::unavailable, {});
    return;
  }
  if (bytes_ >= max_bytes) {
    lock.unlock();
    call->finish(ingest_status::overloaded, {});
    return;
  }
  events_ += call->count();
  bytes_ += call->bytes();
  waiting_.push_back(std::move(call));
  if (events_ < tell_at_)
    return;
  // Who was told may have failed before it looked.
  tell_at_ = 2 * events_;
  const auto whom = *taker_;
  lock.unlock();
  caf::anon_send(whom, atom::ingest_v);
}

void ingest_inbox::open(const ingester_actor& to) {
  const std::lock_guard lock{mutex_};
  taker_ = to;
  tell_at_ = 1;
}

void ingest_inbox::close() {
  std::deque<ingest_call_ptr> left;
  {
    const std::lock_guard lock{mutex_};
    taker_.reset();
    reader_.reset();
    events_ = 0;
    bytes_ = 0;
    left.swap(waiting_);
  }
  for (const auto& call : left)
    call->finish(ingest_status::unavailable, {});
}

void ingest_inbox::read_by(const reader_actor& reader) {
  const std::lock_guard lock{mutex_};
  reader_ = reader;
}

std::optional<reader_actor> ingest_inbox::reader() const {
  const std::lock_guard lock{mutex_};
  return reader_;
}

std::size_t ingest_inbox::events() const {
  const std::lock_guard lock{mutex_};
  return events_;
}

ingest_batch ingest_inbox::take(std::size_t most) {
  const std::lock_guard lock{mutex_};
  ingest_batch out;
  std::size_t taken = 0;
  std::size_t bytes = 0;
  while (!waiting_.empty()) {
    const auto& next = *waiting_.front();
    const bool fits =
        taken + next.count() <= most && bytes + next.bytes() <= max_batch_bytes;
    if (!out.empty() && (!fits || next.alone() || out.front()->alone()))
      break;
    taken += next.count();
    bytes += next.bytes();
    out.push_back(std::move(waiting_.front()));
    waiting_.pop_front();
  }
  events_ -= taken;
  bytes_ -= bytes;
  return out;
}

bool ingest_inbox::tell_at(std::size_t events) {
  const std::lock_guard lock{mutex_};
  if (events_ >= events)
    return false;
  tell_at_ = events;
  return true;
}

} // namespace postrider::actors
