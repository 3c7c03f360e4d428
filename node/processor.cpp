#include "node/processor.hpp"

#include "actors/engine.hpp"
#include "core/limits/attempt_budget.hpp"
#include "core/supervision/pass_progress.hpp"
#include "node/engine_settings.hpp"
#include "node/final_write_back.hpp"
#include "node/log/log.hpp"
#include "node/node_config.hpp"
#include "node/process/own_memory.hpp"
#include "node/process/stop_signals.hpp"
#include "node/resources/resource_sync.hpp"
#include "node/source_options.hpp"
#include "node/tracing/span_exporter.hpp"
#include "store/maintenance/due_work.hpp"
#include "store/migrate/migrator.hpp"

#include <unistd.h>

#include <algorithm>
#include <limits>
#include <thread>
#include <utility>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds check_every = 10ms;

config::config for_processor(config::config from,
                             const processor_options& options) {
  from.node.role = "worker";
  from.node.name = node_name(from);
  // Every run would log its leases.
  if (from.log.level == "info")
    from.log.level = "warn";
  if (options.watch) {
    auto& delivery = from.delivery;
    delivery.poll_max = std::min<milliseconds>(*options.watch, 1s);
    delivery.poll_min = std::min(delivery.poll_min, delivery.poll_max);
  }
  return from;
}

class processor {
public:
  processor(const config::reading& started, const processor_options& options)
      : config_{started.whole},
        options_{options},
        lines_{config_.log.level, config_.node.name, STDERR_FILENO},
        spans_{config_.node.name, lines_.sink()},
        engine_{settings()},
        resources_{started, lines_.sink(), [this] { engine_.changed(); }},
        sources_{supervisor_options()},
        due_{config_.storage.url} {}

  processor_report run() {
    resources_.start();
    if (resources_.failed())
      return {.stopped_by = "error", .code = exit_config};
    refill();
    due_.begin_pass();
    engine_.start();
    const bool relayed = config_.sources.empty() || relay_sources();
    const auto pass_end =
        stopped_by_.empty() || finish_by_ ? complete_pass() : "";
    if (options_.watch && stopped_by_.empty())
      watch();
    const bool clean =
        stop() && (hurry_ || write_back_outcomes(config_, lines_.sink()));
    if (stopped_by_.empty())
      apply_retention();
    const auto& done = engine_.state();
    return {done.attempts,
            done.succeeded,
            done.retried,
            done.failed,
            stopped_by_.empty() ? pass_end : stopped_by_,
            clean && relayed && stopped_by_ != "error" ? exit_done
                                                       : exit_failed};
  }

private:
  actors::engine_options settings() const {
    auto out = engine_options(config_, lines_.sink(), spans_.tracer());
    out.role = "process";
    out.budget = budget_;
    if (!config_.sources.empty())
      out.ingest_connections = out.query_connections = 1;
    return out;
  }

  actors::source_supervisor_options supervisor_options() {
    auto accepting = config_;
    accepting.node.role = "all";
    ingest_->configure(
        config_.limits.tenant_ingest_rate,
        static_cast<std::int64_t>(config_.limits.tenant_daily_bytes));
    auto out =
        source_options(accepting, ingest_, lines_.sink(), engine_, [this] {
          return engine_.state().migrated && !resources_.readiness();
        });
    out.wants_share = false;
    return out;
  }

  /// Waits until no source has rows that it could publish now, so that the pass
  /// includes their deliveries. False if one failed.
  bool relay_sources() {
    const auto expired_by = steady_clock::now() + config_.delivery.lease + 2s;
    const auto is_busy = [&](const actors::source_reading& one) {
      if (one.status.state == source_state::unowned) // its owner may have died
        return !options_.watch && steady_clock::now() < expired_by
               && !due_.is_relayed(one.name);
      return (one.status.state == source_state::starting
              || one.status.state == source_state::running)
             && !one.status.caught_up;
    };
    const auto start_by = steady_clock::now() + 10s;
    sources_.start();
    auto all = sources_.readings();
    while ((all.empty() ? steady_clock::now() < start_by
                        : std::ranges::any_of(all, is_busy))
           && tick() && !finish_by_)
      all = sources_.readings();
    if (!options_.watch)
      sources_.stop();
    due_.begin_pass();
    return options_.watch || !stopped_by_.empty()
           || (!all.empty() && std::ranges::none_of(all, [](const auto& one) {
                return one.status.state == source_state::failing;
              }));
  }

  void refill() {
    budget_->refill(
        options_.limit.value_or(std::numeric_limits<std::int64_t>::max()));
  }

  bool exceeds_memory() const {
    // A limit below the process's own size must not prevent all work.
    return options_.memory_limit && (watching_ || budget_->read().started > 0)
           && own_resident_bytes() > *options_.memory_limit;
  }

  /// Sleeps briefly. False once no further attempt may start.
  bool tick() {
    const bool signalled = signals_.wait_for(check_every);
    const auto now = steady_clock::now();
    if (!config_.sources.empty())
      ingest_->share_counts();
    if (!engine_.gave_up().empty()) {
      stopped_by_ = "error";
    } else if (signalled) {
      stopped_by_ = "signal";
      hurry_ = finish_by_.has_value();
      if (options_.limit && !hurry_)
        finish_by_ = now + config_.shutdown.timeout;
      return options_.limit && !hurry_;
    } else if (options_.time_limit && now - began_ >= *options_.time_limit) {
      stopped_by_ = "time_limit";
    } else if (exceeds_memory()) {
      stopped_by_ = "memory_limit";
    } else {
      return !finish_by_ || now < *finish_by_;
    }
    return false;
  }

  /// Waits until the budget is spent or nothing that is due can be sent.
  std::string_view complete_pass() {
    // Long enough for a failing endpoint to become degraded, which is stored.
    const auto patience =
        std::max<milliseconds>(10s, 3 * config_.delivery.heartbeat);
    pass_progress progress{steady_clock::now()};
    auto next_count = steady_clock::now();
    while (tick()) {
      const auto budget = budget_->read();
      if (budget.left == 0 && budget.in_flight == 0)
        return "limit";
      const auto now = steady_clock::now();
      progress.note_in_flight(budget.in_flight > 0, now);
      if (now < next_count)
        continue;
      const auto left = count_remaining(progress, patience);
      // A large queue takes long to count.
      next_count = now
                   + std::max<steady_clock::duration>(
                       50ms, 10 * (steady_clock::now() - now));
      if (!left)
        continue;
      // The engine also creates tomorrow's tables, so it always has to start.
      if (left->deliveries == 0 && engine_.state().migrated)
        return "done";
      progress.note_remaining(left->checksum, left->awaits_lease && !finish_by_,
                              now);
      if (progress.has_stalled(finish_by_ ? 1s : patience, now))
        return "waiting";
    }
    return {};
  }

  std::optional<store::due_work::remainder>
  count_remaining(const pass_progress& progress, milliseconds patience) {
    try {
      return due_.remaining();
    } catch (const store::error&) {
      if (!options_.watch
          && progress.has_stalled(patience, steady_clock::now()))
        throw;
      return std::nullopt;
    }
  }

  /// The engine finds new work by itself; this only renews the budget, when a
  /// pass has been idle for the interval.
  void watch() {
    watching_ = true;
    auto active_at = steady_clock::now();
    auto started = budget_->read().started;
    while (tick()) {
      if (finish_by_)
        return complete_last_pass();
      const auto budget = budget_->read();
      const auto now = steady_clock::now();
      if (std::exchange(started, budget.started) != budget.started
          || budget.in_flight > 0)
        active_at = now;
      else if (now - active_at >= *options_.watch)
        refill();
    }
  }

  void complete_last_pass() {
    try {
      due_.begin_pass();
    } catch (const store::error&) {
      return; // nothing more could be recorded either
    }
    complete_pass();
  }

  /// A deployment that only runs single passes has nothing else to do it.
  void apply_retention() {
    const auto until = steady_clock::now() + 10s;
    try {
      engine_.apply_retention(
          [&] { return tick() && steady_clock::now() < until; });
    } catch (const store::error& error) {
      lines_.sink()(actors::level::warn, "janitor",
                    std::string{"retention cleanup failed: "} + error.what());
    }
  }

  /// A further signal aborts the requests in flight.
  bool stop() {
    budget_->refill(0);
    sources_.stop();
    if (hurry_)
      stop_now();
    const std::jthread listener{[this](const std::stop_token& done) {
      bool first = stopped_by_ != "signal";
      while (!done.stop_requested())
        if (signals_.wait_for(check_every) && !std::exchange(first, false))
          stop_now();
    }};
    const bool clean = engine_.stop();
    spans_.stop();
    return clean;
  }

  void stop_now() {
    engine_.stop_now();
    spans_.stop_now();
  }

  stop_signals signals_; ///< first: threads inherit the signal mask
  const config::config& config_;
  const processor_options& options_;
  const steady_clock::time_point began_ = steady_clock::now();
  std::shared_ptr<attempt_budget> budget_ = std::make_shared<attempt_budget>();
  log lines_;
  span_exporter spans_;
  actors::engine engine_;
  std::shared_ptr<ingest_pipeline> ingest_ = std::make_shared<ingest_pipeline>(
      std::bind_front(&actors::engine::ingest, &engine_),
      std::bind_front(&actors::engine::query, &engine_), spans_.tracer());
  resource_sync resources_;
  actors::source_supervisor sources_;
  store::due_work due_;
  std::string_view stopped_by_;
  /// Set while a signal waits for the end of a limited pass.
  std::optional<steady_clock::time_point> finish_by_;
  bool hurry_ = false;
  bool watching_ = false;
};

} // namespace

processor_report run_processor(config::reading started,
                               const processor_options& options) {
  disable_core_dumps();
  started.whole = for_processor(std::move(started.whole), options);
  store::migrator{started.whole.storage.url}.check();
  return processor{started, options}.run();
}

} // namespace postrider::app
