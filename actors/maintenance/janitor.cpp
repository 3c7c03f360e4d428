#include "actors/keeper.hpp"
#include "actors/maintenance/cleaner.hpp"
#include "actors/maintenance/day_jobs.hpp"
#include "actors/maintenance/purger.hpp"
#include "actors/store_watch.hpp"
#include "actors/stores.hpp"
#include "actors/supervision/metered.hpp"

#include "store/history/history_watch.hpp"
#include "store/maintenance/database_facts.hpp"
#include "store/maintenance/inspection.hpp"
#include "store/maintenance/stored_filters.hpp"
#include "store/maintenance/task_progress.hpp"
#include "store/migrate/migrator.hpp"

#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>
#include <vector>

namespace postrider::actors {

namespace {

// A week without an engine must not end in a day without a partition.
constexpr int days_ahead = 7;
constexpr int few_days_ahead = 3;
constexpr std::chrono::minutes between_upkeeps{60};
constexpr std::chrono::minutes after_failure{1};
// Nodes that are started have better things to do first.
constexpr std::chrono::milliseconds first_step{60'000};

using std::chrono::milliseconds;
using time_point = std::chrono::steady_clock::time_point;

struct janitor_state {
  static constexpr const char* name = "janitor";

  explicit janitor_state(metered_pointer<janitor_actor, janitor_state> owner)
      : self{owner} {}

  store::migrator schema() const {
    return store::migrator{options.database.url,
                           [this](const std::string& message) {
                             options.log(level::warn, name, message);
                           }};
  }

  /// Returns the time until the next run. Partitions exist days in advance, so
  /// a lock that postpones one must not keep the node from starting. Nor must a
  /// full disk, on which retention has to make room.
  milliseconds maintain_schema() {
    try {
      if (options.retention.hold_ddl)
        report_hold();
      else
        run_ddl();
      return is_done_with_filters() ? between_upkeeps : milliseconds{1000};
    } catch (const store::error& fault) {
      if (!fault.is_out_of_resources()
          && (fault.is_outage()
              || fault.what_class() != store::error_class::timeout))
        throw;
      watch.record(store_query::upkeep, fault);
      return after_failure;
    }
  }

  void run_ddl() {
    schema().repair();
    schema().make_partitions(days_ahead);
    store::finish_task(options.database, store::make_days_task,
                       between_upkeeps);
  }

  void report_hold() {
    const int left = store::days_ahead_of(options.database.url).value_or(-1);
    auto text = "retention.hold_ddl is on, so no day is created or dropped; "
                + (left < 0 ? "there is no partition for today"
                            : "days with partitions after today: "
                                  + std::to_string(left));
    if (left <= few_days_ahead)
      text += ". Publishing and delivery fail without them: turn it off, or "
              "run select postrider.make_partitions(30)";
    options.log(left < 1                 ? level::error
                : left <= few_days_ahead ? level::warn
                                         : level::info,
                name, text);
  }

  /// A filter that cannot be stored must not keep the node from starting.
  bool is_done_with_filters() {
    try {
      return store::recompile_filters(options.database.url);
    } catch (const store::error& fault) {
      if (fault.is_outage())
        throw;
      options.log(level::error, name,
                  std::string{"cannot compile stored filters again: "}
                      + fault.what());
      return true;
    }
  }

  bool check() {
    schema().check();
    if (const auto history = store::history_watch::of(options.database))
      history->join(options.database);
    next_upkeep = now() + maintain_schema();
    check_secrets();
    check_settings();
    begin_rounds();
    static_cast<void>(watch.run<bool>(store_query::upkeep, [&] {
      meters().lags.set(store::read_task_lags(options.database));
      return true;
    }));
    return true;
  }

  void begin_rounds() {
    if (std::exchange(begun, true))
      return;
    const auto pause = std::min(options.retention.every, first_step);
    start_at(now() + pause);
    self->delayed_send(self, pause, atom::tick_v, ++timer);
  }

  void start_at(time_point when) {
    next_step = next_lags = purge_from = when;
    for (auto& job : jobs)
      job.due = when;
  }

  /// Replacing the cleaner also ends the DDL that it runs in the background.
  void use_rules(const retention_rules& rules) {
    options.retention = rules;
    meters().ddl_held = rules.hold_ddl;
    past.emplace(options);
    rows.emplace(options);
    jobs = day_jobs(options);
  }

  void apply(const retention_rules& rules) {
    if (rules == options.retention)
      return;
    if (rules.hold_ddl != options.retention.hold_ddl)
      next_upkeep = now();
    use_rules(rules);
    start_at(now());
    if (begun)
      self->send(self, atom::tick_v, ++timer);
  }

  /// With another key nothing could be signed: better not to start at all.
  void check_secrets() {
    const auto sealed = store::count_sealed(options.database.url,
                                            *store::box_in_force(options.keys));
    if (sealed.all > 0 && sealed.foreign == sealed.all)
      throw store::error{store::error::kind::broken, store::describe(sealed)};
    if (sealed.foreign > 0)
      options.log(level::error, name, store::describe(sealed));
  }

  /// Said when it is found, and when it changes.
  void check_settings() {
    const auto found = store::unsafe_settings(options.database.url);
    if (options.counters->unsafe_settings.exchange(found) == found)
      return;
    if (found == 0)
      options.log(level::info, name, "database settings are durable");
    else
      options.log(level::warn, name,
                  "unsafe database settings can lose accepted events: "
                      + store::describe_settings(found));
  }

  /// Each job that is due gets one step.
  void tick(std::uint64_t of) {
    if (of != timer)
      return;
    if (now() >= next_upkeep)
      next_upkeep = now() + upkeep();
    if (now() >= next_step) {
      const auto pause = clean();
      next_step = now() + pause;
    }
    if (now() >= next_purge())
      purge();
    for (auto& job : jobs)
      if (now() >= job.due)
        run(job);
    if (now() >= next_lags)
      read_lags();
    const auto next =
        std::min({next_upkeep, next_step, next_purge(), next_lags,
                  std::ranges::min_element(jobs, {}, &day_job::due)->due});
    self->delayed_send(self, next - now(), atom::tick_v, ++timer);
  }

  time_point next_purge() const {
    return std::max(purge_from, rows->next_step());
  }

  void purge() {
    // In case the connection is backing off, and no step is taken.
    bool stepped = false;
    const auto done = watch.run<bool>(store_query::upkeep, [&] {
      stepped = true;
      rows->step(past->link());
      return true;
    });
    if (!stepped)
      purge_from = now() + after_failure;
    else if (done.flag == caf::rt_error)
      cleanup_failed("purging " + std::string{rows->table()} + ": "
                     + text_of(done.err));
  }

  void run(day_job& job) {
    milliseconds pause = after_failure;
    const auto done = watch.run<bool>(store_query::upkeep, [&] {
      pause = job.step(past->link());
      return true;
    });
    if (done.flag == caf::rt_error)
      cleanup_failed(job.what + (": " + text_of(done.err)));
    job.due = now() + pause;
  }

  void read_lags() {
    const auto done = watch.run<bool>(store_query::upkeep, [&] {
      meters().lags.set(store::read_task_lags(past->link()));
      return true;
    });
    milliseconds pause = lag_board::refresh_every;
    if (done.flag != caf::rt_error)
      pause = std::min(pause, options.retention.every);
    next_lags = now() + pause;
  }

  /// When it should be done again.
  milliseconds upkeep() {
    milliseconds next = after_failure;
    const auto done = watch.run<bool>(store_query::upkeep, [&] {
      check_settings();
      next = maintain_schema();
      return true;
    });
    if (done.flag == caf::rt_error)
      options.log(level::error, name,
                  "maintenance failed: " + text_of(done.err));
    return next;
  }

  milliseconds clean() {
    milliseconds next = after_failure;
    const auto done = watch.run<bool>(store_query::upkeep, [&] {
      try {
        next = past->step();
      } catch (const store::error& fault) {
        // The other days need not wait for one that fails.
        if (past->in_round()
            && (!fault.is_outage() || fault.is_out_of_resources()))
          next = std::chrono::seconds{1};
        throw;
      }
      return true;
    });
    if (done.flag == caf::rt_error)
      cleanup_failed(text_of(done.err));
    return next;
  }

  void cleanup_failed(const std::string& cause) {
    meters().failed.add();
    options.log(level::error, name, "retention cleanup failed: " + cause);
  }

  upkeep_meters& meters() { return options.counters->meters.upkeep; }

  static time_point now() { return std::chrono::steady_clock::now(); }

  metered_pointer<janitor_actor, janitor_state> self;
  store_options options;
  store_watch watch;
  std::optional<cleaner> past;
  std::optional<purger> rows;
  std::vector<day_job> jobs;
  bool begun = false;
  std::uint64_t timer = 0; ///< the one tick that counts
  time_point next_upkeep = now() + between_upkeeps;
  time_point next_step = now();
  time_point next_lags = now();
  time_point purge_from = now();
};

janitor_actor::behavior_type
janitor(metered_pointer<janitor_actor, janitor_state> self,
        store_options options) {
  auto& st = self->state;
  st.watch = {janitor_state::name, options.log, options.counters};
  st.options = std::move(options);
  st.use_rules(st.options.retention);
  return {
      [&st](atom::start) {
        return st.watch.run<bool>(store_query::upkeep,
                                  [&] { return st.check(); });
      },
      [&st](atom::apply, const live_options_ptr& fresh) {
        st.apply(fresh->retention);
      },
      [&st](atom::tick, std::uint64_t timer) { st.tick(timer); },
  };
}

} // namespace

janitor_actor spawn_janitor(caf::actor_system& system, store_options options) {
  return system.spawn<caf::detached>(janitor, std::move(options));
}

} // namespace postrider::actors
