#pragma once

#include "actors/partition/endpoint_gates.hpp"
#include "actors/partition/open_attempt.hpp"
#include "actors/partition/partition_context.hpp"
#include "actors/partition/stream_outages.hpp"
#include "core/supervision/restarts.hpp"

#include <functional>
#include <utility>

namespace postrider::actors {

/// Runs a circuit breaker actor for each endpoint with traffic, and tells it of
/// results and updates. `permit_follower` acts on what it says.
class circuit_breakers {
public:
  /// `resume` is called when deliveries may start again.
  circuit_breakers(partition_context& context, lines& queues,
                   endpoint_gates& gates, stream_outages& outages,
                   std::function<void()> resume)
      : context_{context},
        queues_{queues},
        gates_{gates},
        outages_{outages},
        resume_{std::move(resume)} {}

  /// Starts the endpoint's circuit breaker if it has none.
  endpoint_gate& gate_of(const endpoint_ptr& to);
  /// Starts one again that has failed, from what is recorded.
  void restart(const caf::down_msg& what);
  void end(endpoint_gate& of);
  /// Their endpoints' health is in the database.
  void end_idle();
  /// When `end_idle` should next be called; the latest time if never.
  time_point next_idle();
  void end_all();

  void apply(const live_options_ptr& fresh);
  /// Makes `to` the gate's endpoint. If that voids its permit, nothing starts
  /// until the circuit breaker has responded.
  void update(endpoint_gate& of, const endpoint_ptr& to);
  /// Repeats what may have been lost.
  void ask_again(endpoint_gate& of);
  void ask_for_tokens();
  /// Reports the time that probes have lost to faults on our side since the
  /// last call.
  void excuse_faults();
  /// The result of one request.
  void report(endpoint_gate& of, const open_attempt& leader,
              const attempt_result& result, const settlement_plan& plan);
  /// If the delivery was to be a probe, has another one looked for.
  void cancel_probe(const delivery& row);

  /// Call when the permit has changed.
  void note_availability(endpoint_gate& of, bool leaving = false);
  void note_stalling(endpoint_gate& of, bool stalling);

private:
  void spawn(endpoint_gate& of, bool successor);
  void confirm_update(const endpoint_gate& of);

  partition_context& context_;
  lines& queues_;
  endpoint_gates& gates_;
  stream_outages& outages_;
  std::function<void()> resume_;
  restarts failures_;
};

} // namespace postrider::actors
