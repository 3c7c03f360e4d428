#include "targets/kafka/producer.hpp"

#include "targets/broker_target.hpp"

#include <algorithm>
#include <csignal>
#include <iterator>
#include <utility>

namespace postrider::targets::kafka {

namespace {

/// How often leases, connections and settings are checked.
constexpr std::chrono::milliseconds inspection_interval{50};

} // namespace

producer::producer(producer_settings settings, std::vector<attempt_job>& jobs)
    : settings_{std::move(settings)} {
  const std::lock_guard lock{mutex_};
  thread_ = std::thread{[this] { run(); }};
  inbox_.swap(jobs);
}

producer::~producer() {
  cancel();
  thread_.join();
}

bool producer::submit(std::vector<attempt_job>& jobs) {
  const std::lock_guard lock{mutex_};
  if (phase_ != phase::open)
    return false;
  inbox_.insert(inbox_.end(), std::make_move_iterator(jobs.begin()),
                std::make_move_iterator(jobs.end()));
  jobs.clear();
  busy_ = true;
  changed_.notify_all();
  return true;
}

bool producer::retire_if_idle() {
  const std::lock_guard lock{mutex_};
  if (phase_ != phase::open || busy_)
    return false;
  phase_ = phase::retired;
  return true;
}

void producer::cancel() {
  std::unique_lock lock{mutex_};
  cancelled_ = true;
  changed_.notify_all();
  changed_.wait(lock, [this] { return phase_ >= phase::closing; });
}

producer::phase producer::state() const {
  const std::lock_guard lock{mutex_};
  return phase_;
}

outcome producer::last_outcome() const {
  const std::lock_guard lock{mutex_};
  return last_outcome_;
}

void producer::wake() {
  const std::lock_guard lock{mutex_};
  woken_ = true;
  changed_.notify_all();
}

void producer::run() {
  sigset_t all; // signals are for the main thread
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, nullptr);
  {
    record_queue records;
    std::optional<client> kafka;
    outcome result;
    try {
      result = serve(kafka.emplace(settings_, [this] { wake(); }), records);
    } catch (const std::exception& error) {
      result = {attempt_error::internal, error.what()};
    }
    end_jobs(records, result);
  }
  const std::lock_guard lock{mutex_};
  phase_ = phase::closed;
}

outcome producer::serve(client& kafka, record_queue& records) {
  auto next_inspection = clock::now();
  while (take_jobs(records)) {
    const auto now = clock::now();
    if (!kafka.brokers().has_too_many_brokers())
      records.exchange(kafka, now);
    if (auto failure = kafka.failure())
      return std::move(*failure);
    if (now < next_inspection)
      continue;
    next_inspection = now + inspection_interval;
    if (auto reason = inspect(kafka, records))
      return std::move(*reason);
  }
  return {attempt_error::cancelled};
}

bool producer::take_jobs(record_queue& records) {
  std::vector<attempt_job> jobs;
  {
    std::unique_lock lock{mutex_};
    if (busy_)
      last_busy_ = clock::now();
    busy_ = !records.empty() || !inbox_.empty();
    if (clock::now() - last_busy_ > settings_.node.options->idle_timeout)
      phase_ = phase::retired;
    if (phase_ == phase::retired && !busy_)
      return false;
    changed_.wait_for(lock, inspection_interval, [this] {
      return woken_ || cancelled_ || !inbox_.empty();
    });
    if (cancelled_)
      return false;
    woken_ = false;
    jobs.swap(inbox_);
  }
  const auto now = clock::now();
  for (auto& job : jobs)
    records.add(std::move(job), now);
  return true;
}

std::optional<outcome> producer::inspect(const client& kafka,
                                         const record_queue& records) {
  if (records.topic_count() >= max_topics || settings_.node.is_outdated()) {
    const std::lock_guard lock{mutex_};
    phase_ = phase::retired;
  }
  if (records.empty())
    return std::nullopt;
  const auto now = clock::now();
  // librdkafka cannot withdraw one record, and would go on trying to send it.
  if (records.holds_aborted(now))
    return outcome{attempt_error::cancelled};
  const auto down = kafka.brokers().down_since();
  if (!down
      || now - std::max(*down, records.oldest()) < settings_.connect_timeout) {
    dns_error_.reset();
    return std::nullopt;
  }
  auto failure = kafka.brokers().recent_error().value_or(
      outcome{attempt_error::connect_timeout, "no broker responded in time"});
  if (failure.error == attempt_error::dns_unavailable)
    return explain_dns_failure(std::move(failure), records.oldest());
  return failure;
}

std::optional<outcome> producer::explain_dns_failure(outcome failure,
                                                     clock::time_point began) {
  const auto loop = settings_.node.loop.lock();
  if (!loop)
    return failure;
  if (!dns_error_) {
    dns_error_ =
        std::make_shared<std::atomic<attempt_error>>(attempt_error::none);
    loop->explain_dns_failure(began, [error = dns_error_](bool ours) {
      *error = ours ? attempt_error::resolver_failure
                    : attempt_error::dns_unavailable;
    });
  }
  failure.error = *dns_error_;
  if (failure.error == attempt_error::none)
    return std::nullopt;
  return failure;
}

void producer::end_jobs(record_queue& records, const outcome& result) {
  std::vector<attempt_job> unsent;
  {
    const std::lock_guard lock{mutex_};
    phase_ = phase::retired;
    last_outcome_ = result;
    unsent.swap(inbox_);
  }
  records.finish_all(result);
  for (auto& job : unsent)
    finish(job, clock::now(), result.error, result.detail);
  const std::lock_guard lock{mutex_};
  phase_ = phase::closing;
  changed_.notify_all();
}

} // namespace postrider::targets::kafka
