#pragma once

#include "actors/partition/result_handler.hpp"

namespace postrider::actors {

/// The reader leaves a large payload in the database.
inline bool has_large_payload(const work& what) {
  return what.event && !what.event->payload;
}

/// Has the payload store read and sign large payloads, so that no thread that
/// other deliveries need does. Such a request counts as in flight meanwhile,
/// which keeps its place in its stream. It is withdrawn, without using an
/// attempt, if the read fails or the delivery may no longer be sent as signed.
class large_requests {
public:
  large_requests(partition_context& context, endpoint_gates& gates,
                 delivery_table& deliveries, result_handler& results)
      : context_{context},
        gates_{gates},
        deliveries_{deliveries},
        results_{results} {}

  /// Passes the job of a started request to the worker, once it has a message.
  void send(open_attempt& leader, http_job job);

private:
  encode_query::encoder encoder_of(open_attempt& leader) const;
  void finish(open_attempt& leader, http_job job, encoded_event result);
  bool is_outdated(const work& what);
  open_attempt* find(std::int64_t ticket);

  partition_context& context_;
  endpoint_gates& gates_;
  delivery_table& deliveries_;
  result_handler& results_;
};

} // namespace postrider::actors
