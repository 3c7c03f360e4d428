#include "actors/ingest/ingest_inbox.hpp"

#include <caf/send.hpp>

#include <utility>

namespace postrider::actors {

void ingest_inbox::put(ingest_call_ptr call, std::size_t max_events) {
  std::unique_lock lock{mutex_};
  if (!taker_) {
    lock.unlock();
    call->finish(ingest_status::unavailable, {});
    return;
  }
  const auto refused = queue_->put(std::move(call), max_events);
  std::optional<ingester_actor> whom;
  if (available() >= tell_at_) {
    // Who was told may have failed before it looked.
    tell_at_ = 2 * available();
    whom = taker_;
  }
  lock.unlock();
  for (const auto& one : refused)
    one->finish(ingest_status::overloaded, {});
  if (whom)
    caf::anon_send(*whom, atom::ingest_v);
}

void ingest_inbox::open(const ingester_actor& to, counters_ptr counters) {
  ingest_batch left;
  {
    const std::lock_guard lock{mutex_};
    taker_ = to;
    tell_at_ = 1;
    if (queue_)
      left = queue_->waiting();
    queue_.emplace(counters->costs, counters->throttled);
    counters_ = std::move(counters);
  }
  for (auto& call : left)
    put(std::move(call));
}

void ingest_inbox::close() {
  ingest_batch left;
  {
    const std::lock_guard lock{mutex_};
    taker_.reset();
    reader_.reset();
    if (queue_)
      left = queue_->waiting();
    queue_.reset();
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
  return queue_ ? queue_->events() : 0;
}

ingest_batch ingest_inbox::take(const ingester_actor& who,
                                ingest_queue::connection by, std::size_t most) {
  const std::lock_guard lock{mutex_};
  if (!taker_ || *taker_ != who)
    return {};
  return queue_->take(by, most, std::chrono::steady_clock::now());
}

void ingest_inbox::release(const ingester_actor& who, const ingest_batch& taken,
                           bool queue_again) {
  const std::lock_guard lock{mutex_};
  if (!taker_ || *taker_ != who)
    return;
  if (queue_again)
    queue_->put_back(taken, std::chrono::steady_clock::now());
  else
    queue_->release(taken);
}

bool ingest_inbox::tell_at(std::size_t events) {
  const std::lock_guard lock{mutex_};
  if (available() >= events)
    return false;
  tell_at_ = events;
  return true;
}

} // namespace postrider::actors
