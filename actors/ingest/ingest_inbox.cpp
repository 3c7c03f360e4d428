#include "actors/ingest/ingest_inbox.hpp"

#include "core/large_payload.hpp"

#include <caf/send.hpp>

#include <utility>

namespace postrider::actors {

namespace {

bool is_large_call(const ingest_call& call) {
  return call.count() == 1 && is_large_payload(call.bytes());
}

} // namespace

bool ingest_inbox::is_large(const ingest_batch& taken) {
  return !taken.empty() && is_large_call(*taken.front());
}

void ingest_inbox::put(ingest_call_ptr call) {
  std::unique_lock lock{mutex_};
  if (!taker_) {
    lock.unlock();
    call->finish(ingest_status::unavailable, {});
    return;
  }
  const bool large = is_large_call(*call);
  auto& bytes = large ? waiting_large_bytes_ : bytes_;
  if (bytes >= max_bytes) {
    lock.unlock();
    call->finish(ingest_status::overloaded, {});
    return;
  }
  events_ += large ? 0 : call->count();
  bytes += call->bytes();
  (large ? waiting_large_ : waiting_).push_back(std::move(call));
  if (available() < tell_at_)
    return;
  // Who was told may have failed before it looked.
  tell_at_ = 2 * available();
  const auto whom = *taker_;
  lock.unlock();
  caf::anon_send(whom, atom::ingest_v);
}

void ingest_inbox::open(const ingester_actor& to) {
  const std::lock_guard lock{mutex_};
  taker_ = to;
  tell_at_ = 1;
  committing_large_ = false;
}

void ingest_inbox::close() {
  std::deque<ingest_call_ptr> left;
  {
    const std::lock_guard lock{mutex_};
    taker_.reset();
    reader_.reset();
    events_ = 0;
    bytes_ = 0;
    waiting_large_bytes_ = 0;
    left.swap(waiting_);
    for (auto& call : std::exchange(waiting_large_, {}))
      left.push_back(std::move(call));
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
  return available();
}

std::size_t ingest_inbox::available() const {
  return events_ + (committing_large_ || waiting_large_.empty() ? 0 : 1);
}

ingest_batch ingest_inbox::take(std::size_t most) {
  const std::lock_guard lock{mutex_};
  ingest_batch out;
  if (!committing_large_ && !waiting_large_.empty()
      && (waiting_.empty()
          || waiting_large_.front()->since() <= waiting_.front()->since())) {
    committing_large_ = true;
    waiting_large_bytes_ -= waiting_large_.front()->bytes();
    out.push_back(std::move(waiting_large_.front()));
    waiting_large_.pop_front();
    return out;
  }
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

void ingest_inbox::release(const ingest_batch& taken) {
  if (!is_large(taken))
    return;
  const std::lock_guard lock{mutex_};
  committing_large_ = false;
}

bool ingest_inbox::tell_at(std::size_t events) {
  const std::lock_guard lock{mutex_};
  if (available() >= events)
    return false;
  tell_at_ = events;
  return true;
}

} // namespace postrider::actors
