#pragma once

#include "targets/target.hpp"

namespace postrider::targets {

/// Passes each job to the sender of its endpoint's kind. Each worker has one;
/// it outlives the worker's actor, and so do the attempts in flight.
class dispatcher final : public sender {
public:
  explicit dispatcher(std::shared_ptr<net::http_client> loop,
                      std::span<const target* const> kinds = all_targets());

  void send(std::vector<attempt_job> jobs) override;
  void stop() override;

  const std::shared_ptr<net::http_client>& loop() const { return loop_; }

private:
  std::shared_ptr<net::http_client> loop_;
  std::vector<std::unique_ptr<sender>> senders_; ///< by `target_kind`
};
using dispatcher_ptr = std::shared_ptr<dispatcher>;

} // namespace postrider::targets
