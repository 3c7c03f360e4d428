#include "actors/sources/source_worker.hpp"

#include "sources/outbox/followed_ingest.hpp"
#include "store/error.hpp"

#include <algorithm>
#include <condition_variable>
#include <exception>
#include <future>
#include <mutex>
#include <utility>

namespace postrider::actors {

class source_worker::state {
public:
  using clock = std::chrono::steady_clock;
  using milliseconds = std::chrono::milliseconds;

  state(options with, time_point deadline)
      : options_{std::move(with)}, deadline_{deadline} {
    status_.state = source_state::starting;
    options_.relay.on_failure = [this](const auto& id, const auto& reason) {
      log(level::warn, "row " + id.substr(0, 255) + " failed: " + reason);
    };
    options_.relay.on_warning = std::bind_front(&state::log, this, level::warn);
  }

  void run() {
    await_limits();
    while (may_continue()) {
      try {
        relay_until_stopped();
      } catch (const std::exception& error) {
        if (may_continue())
          report_failure(error.what());
      }
      use_reader(nullptr);
      back_off();
    }
    change([&] { finished_ = true; });
  }

  void extend(time_point deadline) {
    const std::lock_guard lock{mutex_};
    deadline_ = deadline;
  }

  void notify_of_requests() {
    change([&] { has_requests_ = true; });
  }

  void stop() {
    change([&] {
      if (std::exchange(stopping_, true) && reader_)
        reader_->interrupt();
    });
  }

  /// Afterwards the thread uses nothing that belongs to the node.
  void leave_node() {
    const std::lock_guard lock{node_mutex_};
    options_.ingest = nullptr;
    options_.log = {};
  }

  bool stopping() {
    const std::lock_guard lock{mutex_};
    return stopping_;
  }

  bool finished(time_point until) {
    std::unique_lock lock{mutex_};
    return changed_.wait_until(lock, until, [&] { return finished_; });
  }

  source_status status() {
    const std::lock_guard lock{mutex_};
    return status_;
  }

private:
  static constexpr milliseconds min_backoff{100};
  static constexpr milliseconds max_backoff{5'000};
  static constexpr milliseconds sample_interval{1'000};
  static constexpr milliseconds long_wait{10'000};
  static constexpr std::chrono::hours wait_warning_interval{1};
  /// An error that takes longer to recur counts as a new one.
  static constexpr milliseconds max_time_to_recur{60'000};

  std::shared_ptr<store::outbox_reader>
  open_reader(sources::ingest_port& ingest) const {
    const auto& source = options_.relay.source;
    if (!source.mark_delivered)
      return options_.open_reader(source);
    auto reader = std::make_shared<store::write_back_reader>(
        source, options_.database_url);
    ingest = sources::followed_ingest(std::move(ingest), *reader);
    return reader;
  }

  void back_off() {
    const auto retry_at = clock::now() + backoff_;
    while (may_continue() && clock::now() < retry_at)
      sleep_until(retry_at, false);
    backoff_ = std::min(2 * backoff_, max_backoff);
  }

  void relay_until_stopped() {
    sources::ingest_port ingest{std::bind_front(&state::admit, this),
                                std::bind_front(&state::submit, this)};
    ingest.work_of = [this](const std::string& tenant) {
      return options_.counters->costs.of(tenant);
    };
    ingest.on_throttled = [this](const std::string& tenant) {
      options_.counters->throttled.note(tenant,
                                        shared_resource::ingest_connections);
    };
    const auto reader = open_reader(ingest);
    use_reader(reader);
    if (!may_continue())
      return;
    reader->start(options_.failures->journal());
    while (may_continue()) {
      try {
        relay_from(*reader, ingest);
      } catch (const store::error& error) {
        // For a queue it comes from our own database. Each new connection would
        // use up one of the deliveries that the broker allows a message.
        if (!is_queue(options_.relay.source.kind) || !may_continue())
          throw;
        report_failure(error.what());
        back_off();
      }
    }
    reader->finish();
  }

  void relay_from(store::outbox_reader& reader,
                  const sources::ingest_port& ingest) {
    connected_at_ = clock::now();
    const auto proven_at = clock::now() + probation_;
    const auto& published = options_.counts->published;
    const auto is_proven = [&, before = published.value()] {
      return clock::now() >= proven_at || published.value() > before;
    };
    sources::relay relay{options_.relay, reader, *options_.failures, ingest,
                         *options_.counts};
    time_point next_step;
    time_point next_turns;
    time_point next_sample;
    while (may_continue()) {
      if (take_requests()) {
        relay.load_failures();
        next_step = {};
      }
      if (clock::now() >= next_step) {
        auto progress = relay.step();
        next_step = clock::now() + progress.pause;
        if (auto wait = reader.waiting(); wait && progress.caught_up) {
          progress.state = wait->state;
          progress.error = std::move(wait->reason);
          progress.caught_up = wait->state != source_state::running;
        }
        if (progress.state != source_state::running || is_proven())
          report(progress);
        for (const auto& warning : reader.take_warnings())
          log(level::warn, warning);
      }
      if (clock::now() >= next_turns)
        next_turns = relay.publish_parked();
      if (clock::now() >= next_sample) {
        next_sample = sample(relay);
        warn_of_long_wait(status());
        knows_limits(); // a quota may be set while the source is idle
        if (is_proven())
          backoff_ = min_backoff;
      }
      sleep_until(std::min({next_step, next_sample,
                            std::max(next_turns, relay.parked().next_turn())}),
                  true);
    }
  }

  /// Returns when to do it again: at most a tenth of the time goes into this.
  time_point sample(sources::relay& relay) {
    const auto began = clock::now();
    relay.forget_deleted_rows();
    const auto backlog = relay.backlog();
    const auto now = clock::now();
    auto parked = relay.parked().status(now);
    const std::lock_guard lock{mutex_};
    status_.parked = std::move(parked);
    status_.lag = backlog.lag;
    status_.retained_wal_bytes = backlog.retained_wal_bytes;
    return now + std::max<clock::duration>(sample_interval, 9 * (now - began));
  }

  bool knows_limits() {
    const std::lock_guard lock{node_mutex_};
    return !options_.ingest || options_.ingest->knows_limits(started_at_);
  }

  std::string limits_error() {
    const std::lock_guard lock{node_mutex_};
    return options_.ingest ? options_.ingest->limits_error() : "";
  }

  void await_limits() {
    for (milliseconds pause{5}; may_continue() && !knows_limits();
         pause = std::min(2 * pause, sample_interval)) {
      if (const auto error = limits_error();
          pause == sample_interval && !error.empty())
        report_failure("the tenants' limits cannot be read: " + error);
      sleep_until(clock::now() + pause, false);
    }
  }

  /// Bursts reach a limit too often to log each wait.
  void warn_of_long_wait(const source_status& now) {
    const auto parked = now.parked.value_or(parked_status{});
    const bool is_stopped = now.state == source_state::throttled;
    const auto& reason = is_stopped ? now.error : parked.reason;
    const auto waited = is_stopped ? std::max(now.lag, parked.age) : parked.age;
    auto& next = is_stopped ? next_stop_warning_ : next_parking_warning_;
    if (reason.empty() || waited < long_wait || clock::now() < next)
      return;
    next = clock::now() + wait_warning_interval;
    log(level::warn, "waiting: " + reason);
  }

  bool admit(const std::string& tenant) {
    const std::lock_guard lock{node_mutex_};
    return !options_.ingest || options_.ingest->admit(tenant).granted;
  }

  ingest_answer submit(std::vector<new_event> events,
                       const sources::during_commit& meanwhile) {
    auto promise = std::make_shared<std::promise<ingest_answer>>();
    auto answer = promise->get_future();
    {
      const std::lock_guard lock{node_mutex_};
      if (!options_.ingest || !may_continue())
        return {ingest_status::draining, {}};
      options_.ingest->submit(std::move(events), [promise = std::move(promise)](
                                                     ingest_answer result) {
        promise->set_value(std::move(result));
      });
    }
    if (meanwhile)
      meanwhile();
    // The pipeline always responds, after `ingest.timeout` if it must.
    return answer.get();
  }

  /// An error can recur a while after each connection, as when a stream reaches
  /// the same change again. The source then stays failing until it publishes or
  /// has lasted well beyond that time, so that its alert fires.
  void report_failure(const std::string& error) {
    if (const auto since = std::exchange(connected_at_, std::nullopt)) {
      const auto lasted = clock::now() - *since;
      const bool recurs = std::exchange(ended_by_, error) == error
                          && lasted < max_time_to_recur;
      probation_ = recurs ? 2 * lasted + sample_interval : clock::duration{};
    }
    report({source_state::failing, error});
  }

  void report(const sources::relay_progress& progress) {
    const auto current = progress.state;
    const auto& error = progress.error;
    std::unique_lock lock{mutex_};
    status_.caught_up = progress.caught_up;
    const auto previous = std::exchange(status_.state, current);
    const bool is_new_error = std::exchange(status_.error, error) != error;
    lock.unlock();
    const auto is_stuck = [](source_state of) {
      return of == source_state::failing || of == source_state::blocked;
    };
    if (is_stuck(current) && is_new_error)
      log(level::warn,
          (current == source_state::blocked ? "blocked: " : "retrying: ")
              + error);
    else if (is_stuck(previous) && !is_stuck(current))
      log(level::info, "resumed");
  }

  void log(level severity, const std::string& text) {
    const std::lock_guard lock{node_mutex_};
    options_.log(severity, "source", options_.relay.source.name + ": " + text);
  }

  bool may_continue() {
    const std::lock_guard lock{mutex_};
    return !stopping_ && clock::now() < deadline_;
  }

  bool take_requests() {
    const std::lock_guard lock{mutex_};
    return std::exchange(has_requests_, false);
  }

  void sleep_until(time_point when, bool wake_for_requests) {
    std::unique_lock lock{mutex_};
    changed_.wait_until(lock, when, [&] {
      return stopping_ || (wake_for_requests && has_requests_);
    });
  }

  /// The previous reader closes outside the lock, since that may block.
  void use_reader(std::shared_ptr<store::outbox_reader> reader) {
    const std::lock_guard lock{mutex_};
    reader_.swap(reader);
  }

  template <class Change>
  void change(Change apply) {
    const std::lock_guard lock{mutex_};
    apply();
    changed_.notify_all();
  }

  std::mutex node_mutex_; ///< guards `options_.ingest` and `options_.log`
  options options_;
  const time_point started_at_ = clock::now();
  time_point next_stop_warning_;
  time_point next_parking_warning_;
  milliseconds backoff_ = min_backoff;
  std::optional<time_point> connected_at_;
  std::string ended_by_; ///< the error of the last connection that opened
  clock::duration probation_{};
  std::mutex mutex_; ///< guards the members below; taken after `node_mutex_`
  std::condition_variable changed_;
  time_point deadline_;
  source_status status_;
  std::shared_ptr<store::outbox_reader> reader_;
  bool has_requests_ = false;
  bool stopping_ = false;
  bool finished_ = false;
};

source_worker::source_worker(options with, time_point deadline)
    : state_{std::make_shared<state>(std::move(with), deadline)},
      thread_{[shared = state_] { shared->run(); }} {}

source_worker::~source_worker() {
  state_->stop();
  state_->leave_node();
  if (finished())
    thread_.join();
  else
    thread_.detach();
}

void source_worker::extend(time_point deadline) {
  state_->extend(deadline);
}

void source_worker::notify_of_requests() {
  state_->notify_of_requests();
}

void source_worker::stop() {
  state_->stop();
}

bool source_worker::stopping() const {
  return state_->stopping();
}

bool source_worker::finished(time_point until) const {
  return state_->finished(until);
}

source_status source_worker::status() const {
  return state_->status();
}

} // namespace postrider::actors
