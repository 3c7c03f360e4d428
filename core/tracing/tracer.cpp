#include "core/tracing/tracer.hpp"

#include <algorithm>
#include <iterator>
#include <random>
#include <utility>

namespace postrider::tracing {

std::uint64_t random_id() {
  thread_local auto generator = [] {
    std::random_device device;
    std::seed_seq seed{device(), device(), device(), device()};
    return std::mt19937_64{seed};
  }();
  return std::max<std::uint64_t>(generator(), 1);
}

void tracer::record(span finished) {
  std::unique_lock lock{mutex_};
  if (waiting_.size() >= limits_.queue_size)
    return dropped_.add();
  waiting_.push_back(std::move(finished));
  const bool is_full_batch = waiting_.size() == limits_.batch_size;
  lock.unlock();
  if (is_full_batch)
    ready_.notify_one();
}

std::vector<span> tracer::take_batch() {
  std::unique_lock lock{mutex_};
  ready_.wait_for(lock, limits_.delay, [this] {
    return closed_ || waiting_.size() >= limits_.batch_size;
  });
  const auto end = waiting_.begin()
                   + static_cast<std::ptrdiff_t>(
                       std::min(waiting_.size(), limits_.batch_size));
  std::vector<span> out{std::make_move_iterator(waiting_.begin()),
                        std::make_move_iterator(end)};
  waiting_.erase(waiting_.begin(), end);
  return out;
}

void tracer::close() {
  const std::lock_guard lock{mutex_};
  closed_ = true;
  ready_.notify_all();
}

} // namespace postrider::tracing
