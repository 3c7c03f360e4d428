#include "core/limits/tenant_workers.hpp"

#include <algorithm>
#include <csignal>
#include <system_error>
#include <utility>

namespace postrider {

bool tenant_workers::submit(const std::string& tenant, rank of,
                            std::function<void()> job) {
  std::unique_lock lock{mutex_};
  if (stopped_)
    return false;
  const auto usable = share_ + std::min(accounts_.size(), spare);
  if (threads_.size() < std::min(running_ + waiting_ + 1, usable))
    start_thread();
  if (threads_.empty())
    return false;
  const auto [found, is_new] = accounts_.try_emplace(tenant);
  auto& waiting = found->second.waiting;
  if (waiting.empty())
    order_.push_back(&*found);
  waiting.emplace(of, waiting_job{std::move(job),
                                  std::chrono::steady_clock::now(), !is_new});
  ++waiting_;
  lock.unlock();
  changed_.notify_one();
  return true;
}

bool tenant_workers::withdraw(const std::string& tenant, rank of) {
  decltype(account::waiting)::node_type dropped; // destroyed without the lock
  const std::lock_guard lock{mutex_};
  const auto found = accounts_.find(tenant);
  if (found == accounts_.end())
    return false;
  dropped = found->second.waiting.extract(of);
  if (!dropped)
    return false;
  --waiting_;
  if (found->second.waiting.empty())
    order_.remove(&*found);
  forget_if_idle(*found);
  return true;
}

void tenant_workers::stop() {
  std::unique_lock lock{mutex_};
  stopped_ = true;
  auto threads = std::exchange(threads_, {});
  std::vector<decltype(account::waiting)> dropped;
  for (auto* tenant : std::exchange(order_, {}))
    dropped.push_back(std::exchange(tenant->second.waiting, {}));
  lock.unlock();
  changed_.notify_all();
  for (auto& each : threads)
    each.join();
}

void tenant_workers::start_thread() {
  // A thread inherits the mask. Writing to a closed socket raises SIGPIPE.
  sigset_t all;
  sigset_t before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  try {
    threads_.emplace_back([this] { work(); });
  } catch (const std::system_error&) {
    // The existing threads take the job.
  }
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

std::list<tenant_workers::entry*>::iterator tenant_workers::next_turn() {
  return std::ranges::find_if(order_, [this](const entry* tenant) {
    return tenant->second.running == 0 || running_ < share_;
  });
}

void tenant_workers::work() {
  std::unique_lock lock{mutex_};
  for (;;) {
    changed_.wait(lock,
                  [this] { return stopped_ || next_turn() != order_.end(); });
    if (stopped_)
      return;
    const auto turn = next_turn();
    auto& tenant = **turn;
    auto& of = tenant.second;
    auto job = std::move(of.waiting.extract(of.waiting.begin()).mapped());
    if (of.waiting.empty())
      order_.erase(turn);
    else
      order_.splice(order_.end(), order_, turn);
    --waiting_;
    ++running_;
    ++of.running;
    if (next_turn() != order_.end())
      changed_.notify_one();
    lock.unlock();
    if (throttled_ && job.behind_own && !tenant.first.empty()
        && std::chrono::steady_clock::now() - job.since > notable_wait)
      throttled_->note(tenant.first, shared_resource::delivery_cpu);
    std::exchange(job.run, nullptr)();
    lock.lock();
    --running_;
    --of.running;
    forget_if_idle(tenant);
  }
}

void tenant_workers::forget_if_idle(const entry& tenant) {
  if (tenant.second.running == 0 && tenant.second.waiting.empty())
    accounts_.erase(accounts_.find(tenant.first));
}

} // namespace postrider
