#include "node/resources/resource_sync.hpp"

#include "store/error.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace postrider::app {

namespace {

constexpr std::chrono::seconds resource_retry_interval{2};

std::string located(const config::fault& one) {
  return one.where + ": " + one.what;
}

void add_to_report(const resource_report& from, api::config_report& to) {
  to.faults.insert(to.faults.end(), from.errors.begin(), from.errors.end());
  to.warnings.insert(to.warnings.end(), from.warnings.begin(),
                     from.warnings.end());
  for (const auto& change : from.changes)
    if (change.action == store::resource_action::create)
      to.changes.push_back({change.label, "absent", "created", true});
    else
      for (const auto& [field, before, after] : change.fields)
        to.changes.push_back({change.label + " " + field, before, after, true});
}

} // namespace

resource_sync::resource_sync(config::reading started, actors::log_sink log,
                             std::function<void()> changed)
    : pending_{std::move(started)},
      log_{std::move(log)},
      changed_{std::move(changed)} {}

resource_sync::~resource_sync() {
  {
    const std::lock_guard lock{mutex_};
    ending_ = true;
  }
  wake_.notify_one();
  if (retries_.joinable())
    retries_.join();
}

void resource_sync::start() {
  if (pending_.resources.empty())
    return;
  const std::lock_guard lock{mutex_};
  state_ = state::awaiting_database;
  try_pending();
  if (is_waiting())
    retries_ = std::thread{[this] { retry(); }};
}

void resource_sync::reload(const config::reading& fresh, bool apply,
                           api::config_report& report) {
  const std::lock_guard lock{mutex_};
  resource_report result;
  try {
    if (!fresh.resources.empty())
      result = apply_resources(fresh, {.source = {}, .dry_run = !apply});
  } catch (const store::error& error) {
    throw std::runtime_error{
        fmt::format("cannot apply the declared resources: {}", error.what())};
  }
  add_to_report(result, report);
  if (!apply || !result.errors.empty())
    return;
  pending_ = fresh;
  if (is_waiting())
    state_ = state::applied;
  if (!result.changes.empty())
    changed_();
}

void resource_sync::follow_history(std::uint64_t generation) {
  if (generation <= generation_)
    return;
  std::unique_lock lock{mutex_, std::try_to_lock};
  if (!lock)
    return;
  generation_ = generation;
  if (state_ != state::applied || pending_.resources.empty())
    return;
  lock.unlock();
  wake_.notify_one();
  if (retries_.joinable())
    retries_.join();
  state_ = state::reapplying;
  retries_ = std::thread{[this] { retry(); }};
}

std::optional<api::health_check> resource_sync::readiness() const {
  switch (state_.load()) {
  case state::applied:
  case state::reapplying:
    return std::nullopt;
  case state::awaiting_upgrade:
    // Ready, or a rolling upgrade would never replace the older nodes.
    return {{"resources", true, "waiting for older nodes to stop"}};
  case state::awaiting_database:
  case state::failed:
    break;
  }
  return {{"resources", false, "the declared resources are not applied yet"}};
}

bool resource_sync::is_waiting() const {
  return state_ != state::applied && state_ != state::failed;
}

/// True if the resources were applied.
bool resource_sync::try_pending() {
  using actors::level;
  const bool serving = state_ != state::awaiting_database;
  resource_report result;
  try {
    result = apply_resources(pending_, {});
  } catch (const std::exception& error) {
    wait_for(state_, error.what());
    return false;
  }
  if (result.until_upgraded) {
    wait_for(state::awaiting_upgrade, located(result.errors.front()));
    return false;
  }
  for (const auto& one : result.warnings)
    log_(level::warn, "config", located(one));
  for (const auto& one : result.errors)
    log_(level::error, "config", located(one));
  if (!result.errors.empty()) {
    log_(level::error, "config", "no resources were applied");
    // As after a failed reload, a node that is serving keeps running.
    state_ = serving ? state::applied : state::failed;
    return false;
  }
  const auto count = [&](store::resource_action action) {
    return std::ranges::count(result.changes, action,
                              &store::resource_change::action);
  };
  log_(level::info, "config",
       fmt::format("resources applied: {} created, {} updated",
                   count(store::resource_action::create),
                   count(store::resource_action::update)));
  state_ = state::applied;
  return true;
}

void resource_sync::wait_for(state what, const std::string& cause) {
  state_ = what;
  if (std::exchange(logged_cause_, cause) != cause)
    log_(actors::level::warn, "config",
         "resources not applied yet, retrying: " + cause);
}

void resource_sync::retry() {
  std::unique_lock lock{mutex_};
  while (!wake_.wait_for(lock, resource_retry_interval,
                         [this] { return ending_ || !is_waiting(); }))
    if (try_pending())
      changed_();
}

} // namespace postrider::app
