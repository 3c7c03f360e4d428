#pragma once

#include "actors/partition/slow_requests.hpp"
#include "actors/partition/strict_streams.hpp"

namespace postrider::actors {

/// Starts attempts. The delivery that was taken from its queue leads a request:
/// it has the ticket, the rate token and the concurrency slot. An endpoint with
/// `batch` adds companions, except to a large payload; any other request has
/// one member.
class request_sender {
public:
  request_sender(partition_context& context, lines& queues,
                 endpoint_gates& gates, delivery_table& deliveries,
                 outcome_writer& outcomes, circuit_breakers& breakers,
                 strict_streams& streams, slow_requests& slow)
      : context_{context},
        queues_{queues},
        gates_{gates},
        deliveries_{deliveries},
        outcomes_{outcomes},
        breakers_{breakers},
        streams_{streams},
        slow_{slow} {}

  /// Starts the leader's request, ends the delivery or puts it back. With
  /// `alone` it gets no companions. If this throws, its request has not
  /// started.
  void start(open_attempt& leader, bool alone);
  /// Passes the started requests to the worker, in one message.
  void flush();

private:
  /// The waiting deliveries that leave their queues with a leader.
  struct followers {
    lines::companions places;
    std::vector<std::pair<open_attempt*, settlement_plan>> refused;
    std::size_t bytes = 0; ///< of the batch's body
  };

  bool may_send(const endpoint& to, time_point now);
  bool fill_batch(endpoint_gate& of, open_attempt& leader, bool alone,
                  followers& found);
  void take_followers(open_attempt& leader, const followers& found);
  bool reserve_memory(endpoint_gate& of, const open_attempt& leader,
                      std::size_t size, request_memory::reservation_ptr& out);
  bool enter_tenant(endpoint_gate& of, open_attempt& leader);
  unencoded_job begin_request(endpoint_gate& of, open_attempt& leader,
                              request_memory::reservation_ptr memory);
  targets::message encode_single(open_attempt& open);
  slow_requests::encoder batch_encoder(open_attempt& leader);

  partition_context& context_;
  lines& queues_;
  endpoint_gates& gates_;
  delivery_table& deliveries_;
  outcome_writer& outcomes_;
  circuit_breakers& breakers_;
  strict_streams& streams_;
  slow_requests& slow_;
  batch_members members_; ///< of the request being built; keeps its capacity
  http_job_list jobs_;
};

} // namespace postrider::actors
