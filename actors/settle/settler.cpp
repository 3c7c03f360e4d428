#include "actors/settle/settler.hpp"

#include "actors/keeper.hpp"
#include "actors/supervision/metered.hpp"
#include "actors/supervision/request_watch.hpp"

#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <algorithm>
#include <deque>
#include <iterator>
#include <limits>
#include <optional>
#include <utility>

namespace postrider::actors {

namespace {

using namespace std::chrono;

struct settler_state;
using settler_ptr = metered_pointer<settler_actor, settler_state>;

struct settler_state {
  static constexpr const char* name = "settler";
  static constexpr seconds probe_interval{5};

  explicit settler_state(settler_ptr owner) : self{owner} {}

  outcome_box& box() { return *options.box; }

  void gather() {
    box().heard();
    gauge();
    const auto wait = first_wait();
    if (box().waiting() >= options.most && !resting)
      write();
    else
      arm(wait);
    // A tick or a reply is coming soon, so only a full batch needs a message.
    if (running || (timer && wait == options.delay))
      box().heard(options.most);
  }

  /// Under light traffic each outcome would otherwise get its own commit.
  nanoseconds first_wait() {
    if (options.delay == 0ms || is_awaited() || !box().all_can_wait())
      return options.delay;
    return std::max<nanoseconds>(options.delay,
                                 paced_until - self->clock().now());
  }

  bool is_awaited() {
    return !flushes.empty() || options.watch->wanted()
           || box().holds_up_reads();
  }

  void gauge() { options.counters->unsettled = box().came() - box().ended(); }

  void arm(nanoseconds after) {
    if (running || box().waiting() == 0)
      return;
    // Only a tick that is earlier by a millisecond replaces the pending one.
    if (timer && (resting || *timer < self->clock().now() + after + 1ms))
      return;
    timer = self->clock().now() + after;
    if (!since)
      since = self->clock().now();
    self->scheduled_send(self, *timer, atom::tick_v);
  }

  void tick() {
    if (!timer || self->clock().now() < *timer)
      return; // it was replaced
    timer.reset();
    gauge();
    if (!std::exchange(resting, false) && may_wait_longer())
      return arm(std::max(options.delay, 1ms));
    write();
    if (!running)
      gather();
  }

  /// A statement costs the database as much as about a hundred outcomes.
  bool may_wait_longer() {
    const auto waiting = box().waiting();
    if (running || !since || waiting >= options.most || is_awaited())
      return false;
    const auto limit = std::min(options.busy_delay, milliseconds{waiting});
    return self->clock().now() + options.delay - *since < limit;
  }

  void write() {
    if (running)
      return;
    if (box().waiting() == 0)
      return;
    since.reset();
    timer.reset();
    const bool is_light = milliseconds{box().waiting()} < options.busy_delay
                          && !box().holds_up_reads();
    paced_until = self->clock().now() + (is_light ? options.busy_delay : 0ms);
    running = box().take(batch_limit);
    watch.ask(self, seconds{60}, store, atom::settle_v, *running)
        .then([this](const settle_report& done) { written(done); },
              [this](const caf::error& fault) { failed(fault); });
  }

  void written(const settle_report& done) {
    const auto batch = std::exchange(running, nullptr);
    watch.done();
    pause = options.first_pause;
    batch_limit = options.most;
    count(*batch, done.fenced.size());
    options.tallies->add(*batch, done.fenced);
    if (options.watch->wanted())
      tell_of(*batch);
    // The reader hears of it before anybody can take it for not pending.
    if (const auto reader = box().reader())
      self->send(*reader, atom::left_v, box().news_of(done.deliveries));
    ended();
    if (probe && std::ranges::count(done.deliveries, *probe) > 0) {
      probe.reset();
      box().requeue_rejected(std::numeric_limits<std::size_t>::max());
    }
    gather();
  }

  /// Whoever waits looks for himself: one that was fenced has not ended.
  void tell_of(const settlement_list& batch) const {
    std::vector<uuid> events;
    for (const auto& one : batch)
      if (one.state == delivery_state::succeeded
          || one.state == delivery_state::failed
          || one.state == delivery_state::cancelled)
        events.push_back(one.event);
    options.watch->tell(events);
  }

  void ended() { tell(box().done(self->clock().now())); }

  void tell(const std::vector<partition_actor>& drained) {
    for (const auto& driver : drained)
      self->send(driver, atom::drain_v);
    gauge();
    answer_flushes();
  }

  /// Runs the same batch again: whether it was committed is unknown, and rows
  /// that it has settled are simply not hit a second time.
  void failed(const caf::error& fault) {
    const auto batch = std::exchange(running, nullptr);
    watch.done();
    if (is_hopeless(fault) && batch->size() == 1) {
      give_up(*batch, fault);
      return;
    }
    // One outcome that can't be written must not hold the others: halve.
    if (is_hopeless(fault))
      batch_limit = std::max<std::size_t>(1, batch->size() / 2);
    // The prober logs a missing connection once.
    if (!is_outage(fault) || options.counters->connections.status().ready)
      options.log(level::warn, name,
                  "cannot record outcomes, retrying: " + text_of(fault));
    box().put_back();
    // However many come meanwhile, a pause is a pause.
    resting = true;
    arm(is_hopeless(fault) ? options.delay : pause);
    pause = std::min(pause * 2, options.longest_pause);
  }

  /// Stays in the reader's window, so that it is not sent again.
  void give_up(const settlement_list& lost, const caf::error& fault) {
    options.log(level::error, name,
                "the outcome of delivery "
                    + std::to_string(lost.front().delivery)
                    + " cannot be recorded, will retry: " + text_of(fault));
    tell(box().given_up(self->clock().now()));
    box().heard();
    arm(options.delay);
    if (!std::exchange(probe_scheduled, true))
      self->delayed_send(self, probe_interval, atom::sweep_v);
  }

  /// Retries one rejected outcome. The rest follow once it is written.
  void retry_rejected() {
    probe_scheduled = false;
    probe = box().requeue_rejected(1);
    gather();
  }

  void count(const settlement_list& batch, std::uint64_t fenced) {
    auto& to = *options.counters;
    to.fenced += fenced;
    for (const auto& one : batch) {
      if (one.sent)
        ++to.attempts;
      switch (one.state) {
      case delivery_state::succeeded:
        ++to.succeeded;
        break;
      case delivery_state::retrying:
        ++to.retried;
        break;
      case delivery_state::cancelled:
        ++to.cancelled;
        break;
      case delivery_state::held:
        break; // neither ended nor due
      default:
        ++to.failed;
      }
    }
  }

  caf::result<bool> flush() {
    const auto upto = box().came();
    if (box().ended() >= upto)
      return true;
    auto promise = self->make_response_promise<bool>();
    flushes.push_back({upto, promise});
    write();
    return promise;
  }

  /// Outcomes are written in the order they came in: a flush is done when as
  /// many have ended as there were then, however many came since.
  void answer_flushes() {
    const auto upto = box().ended();
    while (!flushes.empty() && flushes.front().upto <= upto) {
      flushes.front().promise.deliver(true);
      flushes.pop_front();
    }
  }

  struct flush_request {
    std::uint64_t upto = 0;
    caf::typed_response_promise<bool> promise;
  };

  settler_ptr self;
  settler_options options;
  settle_store_actor store;
  request_watch watch;
  std::shared_ptr<const settlement_list> running; ///< is being written
  std::deque<flush_request> flushes;
  milliseconds pause{50};
  std::size_t batch_limit = 500;
  std::optional<std::int64_t> probe; ///< the rejected delivery being retried
  std::optional<time_point> since;   ///< the next batch began to wait
  std::optional<time_point> timer;   ///< when the pending tick is due
  time_point paced_until{}; ///< outcomes that can wait do so until then
  bool probe_scheduled = false;
  bool resting = false; ///< after a failure, until the tick
};

settler_actor::behavior_type settler(settler_ptr self, settler_options options,
                                     settle_store_actor store) {
  auto& st = self->state;
  st.options = std::move(options);
  st.store = std::move(store);
  st.pause = st.options.first_pause;
  st.batch_limit = st.options.most;
  st.box().written_by(self);
  st.retry_rejected(); // and all else that its predecessor has left
  return {
      [&st](atom::settle) { st.gather(); },
      [&st](atom::flush) { return st.flush(); },
      [&st](atom::apply, const live_options_ptr& fresh) {
        apply_live(*fresh, st.options);
        st.batch_limit = st.options.most;
      },
      [&st](atom::sweep) { st.retry_rejected(); },
      [&st](atom::tick) { st.tick(); },
      [&st](atom::again) {
        st.gauge();
        st.watch.look(st.self);
      },
  };
}

} // namespace

settler_actor spawn_settler(caf::actor_system& system, settler_options options,
                            settle_store_actor store) {
  return system.spawn(settler, std::move(options), std::move(store));
}

} // namespace postrider::actors
