#include "targets/kafka/producer_pool.hpp"

#include <algorithm>
#include <system_error>

namespace postrider::targets::kafka {

namespace {

/// Keeps a cluster whose DNS lookups hang from filling the pool.
constexpr std::size_t max_closing_per_cluster = 4;

} // namespace

std::shared_ptr<producer_pool> producer_pool::shared() {
  static std::mutex mutex;
  static std::weak_ptr<producer_pool> current;
  const std::lock_guard lock{mutex};
  auto pool = current.lock();
  if (!pool)
    current = pool = std::make_shared<producer_pool>();
  return pool;
}

outcome producer_pool::submit(const producer_settings& settings,
                              std::vector<attempt_job>& jobs) {
  const std::lock_guard lock{mutex_};
  std::size_t closing = 0;
  outcome last_failure;
  for (auto it = producers_.begin(); it != producers_.end(); ++it) {
    auto& each = **it;
    if (!each.settings().can_share_with(settings))
      continue;
    if (each.submit(jobs)) {
      producers_.splice(producers_.end(), producers_, it);
      return {};
    }
    if (each.state() == producer::phase::closing) {
      ++closing;
      last_failure = each.last_outcome();
    }
  }
  if (closing >= max_closing_per_cluster)
    return last_failure;
  if (!make_room())
    return {attempt_error::local_resources, "all Kafka producers are in use"};
  try {
    producers_.push_back(std::make_shared<producer>(settings, jobs));
  } catch (const std::system_error&) {
    return {attempt_error::local_resources, "could not start a thread"};
  }
  return {};
}

bool producer_pool::make_room() {
  const auto in = [](producer::phase wanted) {
    return [wanted](const auto& each) { return each->state() == wanted; };
  };
  producers_.remove_if(in(producer::phase::closed));
  if (producers_.size() >= 2 * max_producers)
    return false;
  const auto open =
      std::ranges::count_if(producers_, in(producer::phase::open));
  return static_cast<std::size_t>(open) < max_producers
         || std::ranges::any_of(producers_, &producer::retire_if_idle);
}

void producer_pool::cancel_all() {
  std::unique_lock lock{mutex_};
  const auto all = producers_;
  lock.unlock();
  for (const auto& each : all)
    each->cancel();
}

} // namespace postrider::targets::kafka
