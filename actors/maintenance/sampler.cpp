#include "actors/maintenance/sampler.hpp"

#include "actors/store_watch.hpp"
#include "actors/supervision/metered.hpp"
#include "store/queue/backlog.hpp"

#include <algorithm>

namespace postrider::actors {

namespace {

struct sampler_state;
using sampler_ptr = metered_pointer<sampler_actor, sampler_state>;

// Samples between two looks for the oldest queued delivery, unless a look is
// so quick that every sample can have one.
constexpr unsigned oldest_every = 6;
constexpr std::chrono::milliseconds quick_look{20};

struct sampler_state {
  static constexpr const char* name = "sampler";

  explicit sampler_state(sampler_ptr owner) : self{owner} {}

  void round() {
    auto& to = counters->meters.backlog;
    if (to.wanted) {
      sample(to);
    } else {
      to.known = false;
      samples = 0;
    }
    self->delayed_send(self, period, atom::tick_v);
  }

  void sample(backlog_gauges& to) {
    const auto done = watch.run<bool>(store_query::upkeep, [&] {
      // A node without its leases delivers nothing. Refresh the age in every
      // sample while that lasts, and in the first one afterwards.
      const bool delivering = counters->leased;
      const bool oldest = !delivering || samples % oldest_every == 0;
      const auto begun = std::chrono::steady_clock::now();
      const auto got = rows->take(oldest);
      const bool quick =
          oldest && std::chrono::steady_clock::now() - begun < quick_look;
      samples = delivering && !quick ? samples + 1 : 0;
      const auto age = [](const auto& of) { return of ? of->count() : 0; };
      to.queued = got.queued;
      to.retrying = got.retrying;
      to.held = got.held;
      to.degraded = got.degraded;
      to.suspended = got.suspended;
      to.disabled = got.disabled;
      to.paused = got.paused;
      if (oldest)
        to.oldest_queued_ms = age(got.oldest_queued);
      to.oldest_retrying_ms = age(got.oldest_retrying);
      to.oldest_held_ms = age(got.oldest_held);
      to.oldest_blocked_ms = age(got.oldest_blocked);
      to.oldest_snapshot_ms = got.oldest_snapshot.count();
      to.event_days = got.event_days;
      to.attempt_days = got.attempt_days;
      to.retained_wal = got.retained_wal;
      return true;
    });
    to.known = done.flag != caf::rt_error;
    if (to.known)
      static_cast<void>(watch.run<bool>(store_query::upkeep, [&] {
        rows->record(std::chrono::milliseconds{std::max<std::int64_t>(
            to.oldest_queued_ms, to.oldest_retrying_ms)});
        return true;
      }));
  }

  sampler_ptr self;
  std::chrono::milliseconds period{5'000};
  counters_ptr counters;
  store_watch watch;
  std::unique_ptr<store::backlog> rows;
  unsigned samples = 0;
};

sampler_actor::behavior_type sampler(sampler_ptr self, store_options options,
                                     std::chrono::milliseconds period) {
  auto& st = self->state;
  st.period = period;
  st.counters = options.counters;
  st.rows = std::make_unique<store::backlog>(options.database);
  st.watch = {sampler_state::name, std::move(options.log), options.counters};
  self->send(self, atom::tick_v);
  return {
      [&st](atom::tick) { st.round(); },
  };
}

} // namespace

sampler_actor spawn_sampler(caf::actor_system& system, store_options options,
                            std::chrono::milliseconds period) {
  return system.spawn<caf::detached>(sampler, std::move(options), period);
}

} // namespace postrider::actors
