#include "store/connection_pool.hpp"

#include <utility>

namespace postrider::store {

namespace {

struct pool_registry {
  std::mutex mutex;
  std::vector<std::weak_ptr<connection_pool>> pools;

  /// Never destroyed, because threads may still use it during exit.
  static pool_registry& instance() {
    static auto* only = new pool_registry;
    return *only;
  }
};

} // namespace

std::shared_ptr<connection_pool>
connection_pool::make(std::size_t kept, std::chrono::milliseconds patience) {
  std::shared_ptr<connection_pool> out{new connection_pool{kept, patience}};
  auto& all = pool_registry::instance();
  const std::lock_guard lock{all.mutex};
  std::erase_if(all.pools, [](const auto& one) { return one.expired(); });
  all.pools.push_back(out);
  return out;
}

std::unique_ptr<connection_pool::entry> connection_pool::take() {
  std::unique_lock lock{mutex_};
  if (patience_.count() > 0)
    returned_.wait_for(lock, patience_,
                       [this] { return !idle_.empty() || lent_ == 0; });
  ++lent_;
  return take_idle();
}

std::unique_ptr<connection_pool::entry> connection_pool::take_another() {
  std::unique_lock lock{mutex_};
  ++refused_;
  returned_.wait_for(lock, std::chrono::seconds{1},
                     [this] { return !idle_.empty() || lent_ == refused_; });
  --refused_;
  return take_idle();
}

std::unique_ptr<connection_pool::entry> connection_pool::take_idle() {
  if (idle_.empty())
    return nullptr;
  auto out = std::move(idle_.back().connection);
  idle_.pop_back();
  return out;
}

void connection_pool::give_back(std::unique_ptr<entry> used) {
  const std::lock_guard lock{mutex_};
  --lent_;
  if (used)
    idle_.push_back({std::move(used), clock::now()});
  returned_.notify_all();
}

void connection_pool::close_idle(clock::time_point now) {
  std::vector<idle_entry> closing; // outside the locks
  auto& all = pool_registry::instance();
  const std::lock_guard registry_lock{all.mutex};
  for (const auto& one : all.pools) {
    const auto pool = one.lock();
    if (!pool)
      continue;
    const std::lock_guard lock{pool->mutex_};
    auto& idle = pool->idle_;
    while (!idle.empty() && idle.size() + pool->lent_ > pool->kept_
           && now >= idle.front().since + idle_time) {
      closing.push_back(std::move(idle.front()));
      idle.erase(idle.begin());
    }
  }
}

} // namespace postrider::store
