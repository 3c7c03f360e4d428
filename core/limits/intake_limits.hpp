#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>

namespace postrider {

/// How many events each tenant may send to this node in a second, so that the
/// flood of one is refused to that one alone. What is not used is kept for a
/// second. May be called from any thread; costs nothing while nobody has a
/// limit. Tenants who have sent nothing for a second are forgotten as others
/// come.
class intake_limits {
public:
  using time_point = std::chrono::steady_clock::time_point;

  struct answer {
    bool granted = true;
    double rate = 0; ///< events a second; 0: no limit, and nothing else is said
    int left = 0;    ///< of them, now
    std::chrono::seconds full_in{0}; ///< until all are there again
    std::chrono::seconds next_in{0}; ///< until one is, rounded up
  };

  using rates = std::unordered_map<std::string, double>;

  /// For tenants that have no rate of their own; 0: no limit.
  void configure(double rate);
  /// A tenant's own.
  void override(rates some);
  /// Drops a deleted tenant's rate and what it has used.
  void forget(const std::string& tenant);

  /// Asks for one event.
  answer take(std::string_view tenant, time_point now);

  /// How many tenants it remembers.
  std::size_t known() const;

private:
  struct settings {
    double all = 0;
    rates some;
  };
  struct text_hash : std::hash<std::string_view> {
    using is_transparent = void;
  };
  struct shard {
    mutable std::mutex mutex;
    /// When each has its whole second again.
    std::unordered_map<std::string, time_point, text_hash, std::equal_to<>> all;
    std::size_t sweep_at = 64;
  };

  double rate_of(std::string_view tenant) const;
  void change(const std::function<void(settings&)>& how);

  mutable std::mutex mutex_;
  std::shared_ptr<const settings> settings_ = std::make_shared<settings>();
  std::atomic<bool> limited_{false};
  std::array<shard, 32> shards_;
};

} // namespace postrider
