#pragma once

#include "actors/breaker/breaker.hpp"
#include "actors/partition/endpoint_gates.hpp"
#include "actors/partition/in_flight.hpp"
#include "actors/partition/partition.hpp"
#include "actors/partition/poison_isolation.hpp"
#include "actors/partition/restart_recovery.hpp"
#include "actors/partition/stream_outages.hpp"
#include "actors/supervision/metered.hpp"
#include "core/ordering/lines.hpp"
#include "core/ordering/recent_outcomes.hpp"
#include "core/supervision/restarts.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <deque>
#include <optional>
#include <set>

namespace postrider::actors {

struct partition_state;
using partition_ptr = metered_pointer<partition_actor, partition_state>;

/// What a partition's driver knows. partition.cpp takes deliveries from claim
/// to request, partition_outcomes.cpp from the result to the outcome;
/// partition_guards.cpp does what the breakers say, partition_watch.cpp asks
/// again for what was lost.
struct partition_state {
  static constexpr const char* name = "partition";

  explicit partition_state(partition_ptr owner) : self{owner} {}
  /// Breakers don't outlive their driver.
  ~partition_state();
  partition_state(const partition_state&) = delete;
  partition_state& operator=(const partition_state&) = delete;

  using guard = endpoint_gate;

  time_point now() const { return self->clock().now(); }
  partition_meters& meters() {
    return options.counters->meters.partition_of(options.lease.partition);
  }
  health_meters& health() { return options.counters->meters.health; }

  // -- what a driver before this one has left --------------------------------
  /// Begins once that one has ended, with what it had in flight.
  void enter();
  void inherit(const flights& left);

  // -- after crashes ---------------------------------------------------------
  /// As `pump`, one delivery at a time, which is put on record before.
  void pump_carefully();
  void mark(const delivery& row);
  void begin_marked(const delivery& row);
  void end_turn();
  void clear_record();

  // -- from claim to outcome -------------------------------------------------
  void claimed(const work_list& some);
  /// Fails a delivery that has been the end of too many drivers.
  bool is_deadly(const work& what);
  /// Starts what may start; the requests go to the worker in one message.
  void pump();
  void begin_all(http_job_list& jobs);
  /// False when nothing at all may begin.
  bool begin(const delivery& row, http_job_list& jobs);
  void start_request(guard& of, open_attempt& open, targets::message&& request,
                     http_job_list& jobs);
  targets::message encode(const work& what, const event_content& event);
  /// Also starts the attempt's span, whose context the receiver gets.
  targets::message encode_traced(open_attempt& open);
  std::chrono::milliseconds timeout_of(const endpoint& to) const;
  std::chrono::milliseconds connect_timeout_of(const endpoint& to) const;
  /// Why a delivery ends without a request; nothing when it may be sent.
  std::optional<settlement_plan> refuse(const work& what) const;
  /// Attempts in all: the row's own limit, or that of the endpoint's policy.
  static int limit_of(const work& what);
  std::chrono::milliseconds remaining(const work& what) const;
  /// Takes what is in the inbox.
  void collect();
  /// False when its stream doesn't move on.
  bool finished(std::int64_t ticket, attempt_result& result);
  /// Whether this node is to blame, not the receiver.
  bool is_ours(const open_attempt& open, const attempt_result& result,
               const settlement_plan& plan);
  /// Ours, not theirs: no attempt is spent, and its stream keeps its place.
  void defer(std::int64_t id);
  void pump_in(std::chrono::nanoseconds after);
  void again();
  void settle(const open_attempt& open, const settlement_plan& plan,
              attempt_result&& result);
  void settle_unsent(const work& what, const settlement_plan& plan);
  static void end_for_good(end_reason why, settlement_plan& plan,
                           attempt_result& result);
  void keep(store::settlement&& outcome);
  store::settlement settlement_of(const work& what,
                                  const settlement_plan& plan) const;
  /// The delivery leaves the line it was taken from.
  void drop(std::int64_t id);
  void stop_running(open_attempt& open);
  /// Call once its outcome is kept.
  void end_request(guard& of, open_attempt& open);

  // -- batches (partition_batches.cpp, partition_batch_outcomes.cpp) ---------
  void begin_batch(guard& of, open_attempt& leader, http_job_list& jobs);
  /// Until a delivery arrives or a request of the endpoint ends.
  void postpone_batch(const delivery& leader, std::chrono::nanoseconds at_most);
  void send_batch(guard& of, open_attempt& leader, batch_members members,
                  http_job_list& jobs);
  /// As `finished`.
  bool finish_batch(open_attempt& leader, attempt_result& result);
  /// `plans` are in the order of the leader's members.
  void record_batch(guard& of, open_attempt& leader, attempt_result& result,
                    std::vector<settlement_plan>& plans);
  void split_batch(guard& of, open_attempt& leader,
                   const attempt_result& result, const settlement_plan& plan);
  /// Afterwards the leader's request is that of a single delivery.
  void requeue_companions(open_attempt& leader);
  void drop_companion(const open_attempt& open);

  // -- strict streams and order groups (partition_streams.cpp) ---------------
  void expire_recent(time_point read_at);
  /// Blocks a delivery that was just read if a predecessor is not here.
  bool block_if_behind(const work& what);
  void block(const work& what);
  void defer_in_database(const work& what, store::settlement::step how);
  /// Call after its outcome is kept. If it is still open, blocks its followers.
  void leave_stream(const work& what, bool ended);
  /// The backoff of a failed delivery, if it is short and no gap timeout can
  /// end it.
  std::optional<std::chrono::milliseconds>
  blocking_time(const work& what, const settlement_plan& plan) const;
  void describe_stream(const work& what, store::settlement& out) const;
  /// Call when the permit or the endpoint has changed, or the gate is
  /// `leaving`.
  void note_availability(guard& of, bool leaving = false);
  void note_stalling(guard& of, bool stalling);
  bool has_moved(const endpoint& to) const;
  void release_moved(std::int64_t endpoint);
  void end_guard(std::int64_t endpoint, guard& of);

  // -- the lease -------------------------------------------------------------
  void endpoints_changed(const endpoint_list& changed);
  void end_withdrawn(const endpoint& to);
  void learn_late(guard& of, const endpoint_ptr& to);
  void renew(time_point until);
  void drain();
  void report_if_drained();
  void apply(const live_options_ptr& fresh);

  // -- what may have been lost (partition_watch.cpp) -------------------------
  void tick();
  /// Attempts whose worker died with them would stay open for ever.
  void watch_silence();
  /// Asks again whoever has not answered for long.
  void watch_words();
  void watch_guard(std::int64_t endpoint, guard& of);
  /// Whether a breaker says once more what is being done.
  bool is_reopening(std::int64_t endpoint, const guard& of) const;
  /// Tells the reader which of those that it asks for are not here.
  void answer_doubts();

  // -- what the breakers say -------------------------------------------------
  guard& guard_of(const endpoint_ptr& to);
  void spawn_guard(guard& of, bool successor);
  void turn_away(const work& what, admission how, id_list& back);
  bool shut_out(const work& what);
  void permitted(std::int64_t endpoint, const permit& word);
  void follow(guard& of, permit::mode was);
  void set_gate(guard& of, read_gate how);
  /// Once what was to be held is written: it would be overtaken by what the
  /// gate lets through.
  void send_gate(guard& of);
  void gate_set(std::int64_t endpoint);
  void gate_read(std::int64_t endpoint);
  void clock(const clock_list& all);
  void ask_for_tokens();
  tenant_limits::waiter seat_of(const std::string& tenant);
  bool tenant_lets(guard& of, open_attempt& open);
  /// Whether its secrets are open; what is the operator's to mend costs no
  /// attempt, and its line waits until the key is there.
  bool opens(const endpoint& to);
  /// Holds or cancels a retry if the endpoint's permit says so.
  void follow_permit(const guard& of, settlement_plan& plan) const;
  /// Tells the circuit breaker of one request.
  void report_health(guard& of, const open_attempt& open,
                     const attempt_result& result, const settlement_plan& plan);
  bool is_adaptive(const endpoint& to) const;
  settlement_plan plan_for(const open_attempt& open,
                           const attempt_result& result, double random);
  void trial_is_void(const work& what);
  bottleneck bottleneck_of(const guard& of) const;
  void publish_bottlenecks();
  void forget_idle();
  void down(const caf::down_msg& what);

  partition_ptr self;
  partition_options options;
  partition_peers with;
  std::shared_ptr<attempt_inbox> inbox = std::make_shared<attempt_inbox>();
  std::deque<attempt_inbox::entry> collected; ///< not dealt with yet
  lines waiting;
  in_flight attempts;
  endpoint_gates gates{waiting};
  restart_recovery restart;
  poison_isolation poison;
  recent_outcomes recent;
  stream_outages outages;
  /// What it deals with right now: stays when that is its end.
  std::int64_t handling = 0;
  std::set<std::int64_t> doubted; ///< not here a moment ago
  restarts failures;
  time_point good_until{};
  std::optional<time_point> timer;
  bool draining = false;
  bool reported = false;
};

} // namespace postrider::actors
