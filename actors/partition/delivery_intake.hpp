#pragma once

#include "actors/partition/partition_lease.hpp"
#include "actors/partition/strict_streams.hpp"

#include <map>
#include <set>

namespace postrider::actors {

/// Decides which deliveries may wait in the queues: when they are read, when
/// they return from a request, and when their endpoint changes or time passes.
/// Every delivery that is not in flight has its endpoint's latest version.
class delivery_intake {
public:
  delivery_intake(partition_context& context, lines& queues,
                  endpoint_gates& gates, delivery_table& deliveries,
                  outcome_writer& outcomes, circuit_breakers& breakers,
                  strict_streams& streams, partition_lease& lease,
                  const restart_recovery& restart)
      : context_{context},
        queues_{queues},
        gates_{gates},
        deliveries_{deliveries},
        outcomes_{outcomes},
        breakers_{breakers},
        streams_{streams},
        lease_{lease},
        restart_{restart} {}

  void admit(const work_list& rows);
  /// Whether a delivery that was taken from its queue, and is not in flight,
  /// may still be sent from here. If not, it has been released.
  bool readmit(open_attempt& open);
  /// Ignores a version older than the known one.
  void update(const endpoint_ptr& to);
  /// Ends the waiting deliveries that are past their deadline. True if any.
  bool end_expired();

  /// Tells the reader which of the deliveries that it asks about are not here.
  void report_missing();

private:
  void admit(const work& what);
  bool end_if_poison(const work& what);
  bool divert(const work& what);
  void turn_away(endpoint_gate& of, const work& what, admission how);
  void end_unsent(const work& what, const settlement_plan& plan);
  bool end_refused(const auto& is_candidate);
  void return_rows();
  void park_reserved();

  partition_context& context_;
  lines& queues_;
  endpoint_gates& gates_;
  delivery_table& deliveries_;
  outcome_writer& outcomes_;
  circuit_breakers& breakers_;
  strict_streams& streams_;
  partition_lease& lease_;
  const restart_recovery& restart_;
  id_list returned_;                         ///< until `return_rows`
  std::map<std::int64_t, id_list> reserved_; ///< until `park_reserved`
  std::set<std::int64_t> missing_; ///< asked about, and absent a tick ago
};

} // namespace postrider::actors
