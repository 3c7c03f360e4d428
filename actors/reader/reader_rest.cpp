#include "actors/reader/reader_state.hpp"

// An idle reader rests: the store polls by itself with its cheapest statement,
// which also stands in for the queries for due retries, changed endpoints and
// expired deliveries.

namespace postrider::actors {

using namespace std::chrono;

namespace {

// Under light traffic, beginning and ending rests would cost more than polls.
constexpr seconds idle_after{1};
// The store must not look stuck in one message.
constexpr seconds longest_rest{1};
// The poll does not show everything, such as held deliveries that expire.
constexpr seconds full_round_every{3};

} // namespace

bool reader_state::has_work() const {
  if (window.size() > 0 || window.read_upto() < window.allocated()
      || window.allocated() != idle_upto || anew || !gained.empty()
      || endings.found_some() || !window.due_skipped().empty())
    return true;
  // These wait for transactions to end, which only a peek shows.
  return window.may_be_late()
         || std::ranges::any_of(window.skipped(), [this](auto endpoint) {
              return window.is_reopened(endpoint);
            });
}

bool reader_state::is_idle() const {
  return !distributed && now() >= worked_at + idle_after && !has_work();
}

bool reader_state::rest() {
  if (has_work()) {
    worked_at = now();
    idle_upto = window.allocated();
  }
  if (!is_idle()) {
    end_rest();
    return false;
  }
  if (resting)
    return true;
  armed = false;
  ++ticks;
  const auto cancelled = resting.emplace().get_token();
  // A little early, to leave time for the read that follows.
  const auto every =
      nanoseconds{std::min(options.poll_max, options.due_every)} * 15 / 16;
  const auto length =
      std::min<nanoseconds>(std::min(clock_at, sweep_at) - now(), longest_rest);
  rest_query query{
      {partitions, window.allocated(), cache.version(), window.due_after()},
      every,
      length,
      cancelled};
  self->request(store, patience, atom::rest_v, std::move(query))
      .then(
          [this, cancelled](bool was_quiet) {
            if (!cancelled.stop_requested())
              rested(was_quiet);
          },
          [this, cancelled, later = or_later()](const caf::error& fault) {
            if (cancelled.stop_requested())
              return;
            end_rest();
            later(fault);
          });
  return true;
}

void reader_state::rested(bool was_quiet) {
  resting.reset();
  if (!was_quiet) {
    worked_at = now();
    due_at = {};
    return wake();
  }
  if (now() >= full_round_at) {
    full_round_at = now() + full_round_every;
  } else {
    const auto later = now() + options.due_every;
    due_at = std::max(due_at, later);
    endings.postpone(later);
    // A new key unlocks endpoints without changing them.
    if (options.counters->locked_endpoints == 0)
      refresh_at = std::max(refresh_at, later);
  }
  go_on();
}

void reader_state::end_rest() {
  if (resting)
    std::exchange(resting, std::nullopt)->request_stop();
}

} // namespace postrider::actors
