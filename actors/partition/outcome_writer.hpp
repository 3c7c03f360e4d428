#pragma once

#include "actors/partition/open_attempt.hpp"
#include "actors/partition/partition_context.hpp"
#include "actors/partition/restart_recovery.hpp"
#include "actors/partition/stream_outages.hpp"

namespace postrider::actors {

/// Logs outcomes and puts them into the node's `outcome_box`.
class outcome_writer {
public:
  outcome_writer(const partition_context& context, restart_recovery& restart,
                 const stream_outages& outages)
      : context_{context}, restart_{restart}, outages_{outages} {}

  /// Secrets in `result` must have been masked.
  void attempted(const open_attempt& open, const settlement_plan& plan,
                 const attempt_result& result);
  /// Ends or holds a delivery without using an attempt.
  void unsent(const work& what, const settlement_plan& plan);
  /// Blocks or forwards a delivery.
  void deferred(const work& what, store::settlement::step how);

  /// The box's position after the latest outcome.
  std::uint64_t position() const { return context_.options.outcomes->came(); }

private:
  store::settlement describe(const work& what,
                             const settlement_plan& plan) const;
  void put(store::settlement&& outcome);

  const partition_context& context_;
  restart_recovery& restart_;
  const stream_outages& outages_;
};

} // namespace postrider::actors
