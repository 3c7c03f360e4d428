#include "net/server/body_budget.hpp"

#include <algorithm>
#include <utility>

namespace postrider::net::server {

void body_budget::set_limit(std::size_t bytes) {
  const std::lock_guard lock{mutex_};
  limit_ = bytes;
}

bool body_budget::add(const std::string& caller, std::size_t more,
                      std::size_t size) {
  constexpr std::size_t small_body = std::size_t{256} << 10;
  const auto found = by_caller_.find(caller);
  const auto held = found == by_caller_.end() ? 0 : found->second;
  const auto left = limit_ - std::min(total_ - held, limit_);
  if (held + more > left / 2 + (size <= small_body ? left / 8 : 0))
    return false;
  by_caller_[caller] += more;
  total_ += more;
  return true;
}

void body_budget::remove(const std::string& caller, std::size_t bytes) {
  total_ -= bytes;
  const auto held = by_caller_.find(caller);
  held->second -= bytes;
  if (held->second == 0)
    by_caller_.erase(held);
}

body_reservation::body_reservation(std::shared_ptr<body_budget> budget,
                                   std::string caller)
    : budget_{std::move(budget)}, caller_{std::move(caller)} {}

body_reservation::~body_reservation() {
  if (bytes_ == 0)
    return;
  const std::lock_guard lock{budget_->mutex_};
  budget_->remove(caller_, bytes_);
}

bool body_reservation::grow_to(std::size_t bytes) {
  if (bytes <= bytes_)
    return true;
  const std::lock_guard lock{budget_->mutex_};
  if (!budget_->add(caller_, bytes - bytes_, bytes))
    return false;
  bytes_ = bytes;
  return true;
}

bool body_reservation::move_to(std::string caller) {
  if (bytes_ != 0 && caller != caller_) {
    const std::lock_guard lock{budget_->mutex_};
    budget_->total_ -= bytes_; // so that it does not count against itself
    const bool fits = budget_->add(caller, bytes_, bytes_);
    budget_->total_ += bytes_;
    if (!fits)
      return false;
    budget_->remove(caller_, bytes_);
  }
  caller_ = std::move(caller);
  return true;
}

} // namespace postrider::net::server
