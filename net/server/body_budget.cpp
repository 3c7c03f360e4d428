#include "net/server/body_budget.hpp"

#include <algorithm>
#include <utility>

namespace postrider::net::server {

void body_budget::set_limit(std::size_t bytes) {
  const std::lock_guard lock{mutex_};
  limit_ = bytes;
}

body_reservation::body_reservation(std::shared_ptr<body_budget> budget,
                                   std::string caller)
    : budget_{std::move(budget)}, caller_{std::move(caller)} {}

body_reservation::~body_reservation() {
  if (bytes_ == 0)
    return;
  const std::lock_guard lock{budget_->mutex_};
  budget_->total_ -= bytes_;
  const auto held = budget_->by_caller_.find(caller_);
  held->second -= bytes_;
  if (held->second == 0)
    budget_->by_caller_.erase(held);
}

bool body_reservation::grow_to(std::size_t bytes) {
  if (bytes <= bytes_)
    return true;
  const auto more = bytes - bytes_;
  const std::lock_guard lock{budget_->mutex_};
  const auto found = budget_->by_caller_.find(caller_);
  const auto held = found == budget_->by_caller_.end() ? 0 : found->second;
  const auto others = std::min(budget_->total_ - held, budget_->limit_);
  if (held + more > (budget_->limit_ - others) / 2)
    return false;
  budget_->by_caller_[caller_] += more;
  budget_->total_ += more;
  bytes_ = bytes;
  return true;
}

} // namespace postrider::net::server
