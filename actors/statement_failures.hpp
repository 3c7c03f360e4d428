#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

namespace postrider::actors {

/// The SQL errors that currently keep a node from delivering, at most one per
/// store actor. Thread-safe.
class statement_failures {
public:
  /// `actor` must outlive this object.
  void set(std::string_view actor, std::string cause) {
    const std::lock_guard lock{mutex_};
    failures_[actor] = {std::move(cause), clock::now() + lifetime};
  }

  void clear(std::string_view actor) {
    const std::lock_guard lock{mutex_};
    failures_.erase(actor);
  }

  /// One of the errors, or empty if there are none.
  std::string cause() const {
    const std::lock_guard lock{mutex_};
    for (const auto& [actor, one] : failures_)
      if (clock::now() < one.expires)
        return one.cause;
    return {};
  }

private:
  using clock = std::chrono::steady_clock;
  // An actor that has no more work never retries, so it cannot clear its error.
  static constexpr std::chrono::seconds lifetime{40};

  struct failure {
    std::string cause;
    clock::time_point expires;
  };

  mutable std::mutex mutex_;
  std::map<std::string_view, failure> failures_;
};

} // namespace postrider::actors
