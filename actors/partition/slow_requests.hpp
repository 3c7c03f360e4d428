#pragma once

#include "actors/partition/result_handler.hpp"

#include <map>
#include <memory>

namespace postrider::actors {

/// The reader leaves a large payload in the database.
inline bool has_large_payload(const work& what) {
  return what.event && !what.event->payload;
}

inline std::size_t payload_size(const work& what) {
  return has_large_payload(what) ? static_cast<std::size_t>(what.row.size)
                                 : what.event->payload->size();
}

/// Calls `encode` and records it in the signing metrics.
targets::message metered_signing(partition_meters& meters, const endpoint& to,
                                 const auto& encode) {
  const auto began = std::chrono::steady_clock::now();
  auto request = encode();
  meters.signing.observe(std::chrono::steady_clock::now() - began);
  meters.signed_v1.add(to.keys.size());
  return request;
}

/// The job of a request that has started, but has no message yet.
struct unencoded_job {
  http_job job;
  request_memory::reservation_ptr memory; ///< may be null

  /// Also corrects the reservation.
  http_job with(targets::message request, const work& of) &&;
};

/// Has requests encoded and signed elsewhere, if that would hold up a thread
/// that other deliveries need: by the payload store for a large payload, and
/// otherwise by the tenants' workers. Such a request counts as in flight
/// meanwhile, which keeps its place in its stream. It is withdrawn, without
/// using an attempt, if that fails or takes too long, or if the delivery may no
/// longer be sent as signed.
class slow_requests {
public:
  using encoder = std::function<targets::message()>;

  slow_requests(partition_context& context, endpoint_gates& gates,
                delivery_table& deliveries, result_handler& results);

  /// These pass the job to the HTTP worker, once it has a message.
  void send_single(open_attempt& leader, unencoded_job job);
  void send(open_attempt& leader, unencoded_job job, encoder encode);

  /// Takes what the tenants' workers have encoded; they send `finished`.
  void collect();
  /// Call it every second.
  void withdraw_overdue();

private:
  struct worker_results;
  struct queued_job {
    unencoded_job job;
    time_point deadline;
  };

  void send_large(open_attempt& leader, unencoded_job job);
  encode_query::encoder encoder_of(open_attempt& leader) const;
  std::chrono::milliseconds patience_for(const work& what) const;
  void finish(open_attempt& leader, unencoded_job job, encoded_event result);
  bool is_outdated(const work& what);
  open_attempt* find(std::int64_t ticket);

  partition_context& context_;
  endpoint_gates& gates_;
  delivery_table& deliveries_;
  result_handler& results_;
  std::shared_ptr<worker_results> encoded_;
  std::map<std::int64_t, queued_job> queued_; ///< by ticket
};

} // namespace postrider::actors
