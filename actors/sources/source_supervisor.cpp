#include "actors/sources/source_supervisor.hpp"

#include <algorithm>
#include <exception>
#include <utility>

namespace postrider::actors {

namespace {

/// A statement that outlasts a good part of the lease is of no use.
store::database lease_database(const source_supervisor_options& options) {
  using namespace std::chrono_literals;
  store::database out{options.database_url};
  out.statement_timeout = out.lock_timeout =
      std::clamp<std::chrono::milliseconds>(options.lease / 4, 1s, 5s);
  out.silence = 1s;
  out.stateless = true;
  return out;
}

const source_settings* find_source(const source_plan& plan,
                                   const std::string& name) {
  const auto at = std::ranges::find(plan.sources, name, &source_settings::name);
  return at == plan.sources.end() ? nullptr : &*at;
}

} // namespace

source_supervisor::source_supervisor(source_supervisor_options options)
    : options_{std::move(options)},
      store_{lease_database(options_), options_.node_name, options_.lease} {}

source_supervisor::~source_supervisor() {
  stop();
}

void source_supervisor::start() {
  thread_ = std::thread{[this] { run(); }};
}

void source_supervisor::apply(source_plan plan) {
  const std::lock_guard lock{mutex_};
  options_.plan = std::move(plan);
  plan_changed_ = true;
  wake_.notify_one();
}

void source_supervisor::stop() {
  {
    const std::lock_guard lock{mutex_};
    stopping_ = true;
  }
  wake_.notify_one();
  if (thread_.joinable())
    thread_.join();
}

std::vector<source_reading> source_supervisor::readings() const {
  const std::lock_guard lock{mutex_};
  return readings_;
}

void source_supervisor::run() {
  using namespace std::chrono_literals;
  const auto interval =
      std::min<std::chrono::milliseconds>(options_.heartbeat, 1s);
  const auto is_woken = [&] { return stopping_ || plan_changed_; };
  std::unique_lock lock{mutex_};
  while (!stopping_) {
    const auto plan = options_.plan;
    plan_changed_ = false;
    lock.unlock();
    const bool awaits_node = !supervise(plan);
    if (!awaits_node)
      publish_readings(plan);
    lock.lock();
    if (entries_.empty() && plan.sources.empty())
      wake_.wait(lock, is_woken);
    else
      wake_.wait_for(lock, awaits_node ? 50ms : interval, is_woken);
  }
  lock.unlock();
  release_all();
}

/// One heartbeat. False if the node is not ready for it.
bool source_supervisor::supervise(const source_plan& plan) {
  stop_outdated_workers(plan);
  if (!plan.sources.empty() && !options_.is_ready())
    return false;
  try {
    for (const auto& source : plan.sources)
      renew(source, plan);
    request_share(plan);
    for (auto at = entries_.begin(); at != entries_.end();) {
      if (at->second.worker || find_source(plan, at->first)) {
        ++at;
        continue;
      }
      if (at->second.lease)
        store_.release(at->first);
      at = entries_.erase(at);
    }
    logged_error_.clear();
    connection_.succeeded();
  } catch (const std::exception& error) {
    if (const auto* from_store = dynamic_cast<const store::error*>(&error))
      connection_.failed(*from_store);
    if (std::exchange(logged_error_, error.what()) != error.what())
      options_.log(level::warn, "source",
                   "cannot renew leases: " + logged_error_);
  }
  return true;
}

/// A worker is replaced only after it has ended, which bounds the threads.
void source_supervisor::stop_outdated_workers(const source_plan& plan) {
  using namespace std::chrono_literals;
  const auto until = std::chrono::steady_clock::now() + 150ms;
  for (auto& [name, one] : entries_) {
    const auto* wanted = find_source(plan, name);
    if (one.worker
        && (!wanted || *wanted != one.settings || plan.rules != one.rules
            || (is_queue(wanted->kind)
                && plan.broker_access != one.broker_access)
            || one.generation != options_.generation()
            || one.worker->stopping()))
      one.worker->stop();
  }
  for (auto& [name, one] : entries_)
    if (one.worker
        && one.worker->finished(
            one.worker->stopping() ? until : source_worker::time_point{}))
      one.worker.reset();
}

void source_supervisor::renew(const source_settings& source,
                              const source_plan& plan) {
  auto& one = entries_[source.name];
  const auto generation = options_.generation();
  source_status status;
  status.state = source_state::starting;
  if (one.worker)
    status = one.worker->status();
  // Counted from before the request, so it passes before the lease expires.
  const auto deadline =
      std::chrono::steady_clock::now() + options_.lease * 4 / 5;
  const auto previous =
      std::exchange(one.lease, store_.renew(source, status, options_.node()));
  if (previous.has_value() != one.lease.has_value())
    options_.log(previous ? level::warn : level::info, "source",
                 source.name
                     + (previous ? ": lease lost" : ": lease acquired"));
  if (one.worker && (!one.lease || one.lease->epoch != one.epoch))
    return one.worker->stop();
  if (!one.lease)
    return;
  if (one.lease->is_requested)
    return hand_over(source.name, one);
  if (!one.worker) {
    one.settings = source;
    one.rules = plan.rules;
    one.broker_access = plan.broker_access;
    one.epoch = one.lease->epoch;
    one.generation = generation;
    one.worker = std::make_unique<source_worker>(
        source_worker::options{{.source = source, .rules = plan.rules},
                               options_.ingest,
                               store_.failures(source.name, one.epoch),
                               one.counts,
                               options_.log,
                               plan.open_reader,
                               options_.database_url,
                               options_.counters},
        deadline);
  }
  one.worker->extend(deadline);
  if (one.lease->requests > 0)
    one.worker->notify_of_requests();
}

void source_supervisor::request_share(const source_plan& plan) {
  std::vector<std::string> others;
  for (const auto& source : plan.sources)
    if (!entries_[source.name].lease)
      others.push_back(source.name);
  if (options_.wants_share && !others.empty())
    store_.request_one_of(others);
}

/// A worker that is still busy is interrupted at the next heartbeat.
void source_supervisor::hand_over(const std::string& source, entry& one) {
  using namespace std::chrono_literals;
  if (one.worker) {
    if (!one.worker->stopping())
      one.worker->stop();
    if (!one.worker->finished(std::chrono::steady_clock::now() + 150ms))
      return;
    one.worker.reset();
  }
  store_.release(source);
  one.lease.reset();
  options_.log(level::info, "source",
               source + ": lease released to a node with fewer sources");
}

void source_supervisor::publish_readings(const source_plan& plan) {
  std::vector<source_reading> fresh;
  for (const auto& source : plan.sources) {
    const auto& one = entries_[source.name];
    const bool is_owner = one.lease && one.worker;
    fresh.push_back({source.name,
                     is_owner ? one.worker->status() : source_status{},
                     is_owner ? one.lease->failed_rows : 0, one.counts});
    fresh.back().status.slot_lost = is_owner && one.lease->slot_lost;
  }
  const std::lock_guard lock{mutex_};
  readings_ = std::move(fresh);
}

void source_supervisor::release_all() {
  using namespace std::chrono_literals;
  // The second round interrupts the workers that are still busy.
  for (const auto patience : {1000ms, 200ms}) {
    const auto until = std::chrono::steady_clock::now() + patience;
    for (const auto& [name, one] : entries_)
      if (one.worker)
        one.worker->stop();
    for (const auto& [name, one] : entries_)
      if (one.worker)
        one.worker->finished(until);
  }
  try {
    for (const auto& [name, one] : entries_)
      if (one.lease)
        store_.release(name);
  } catch (const std::exception& error) {
    options_.log(level::warn, "source",
                 std::string{"cannot release leases, so they will expire: "}
                     + error.what());
  }
  entries_.clear();
}

} // namespace postrider::actors
