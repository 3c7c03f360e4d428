#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>

namespace postrider {

/// How many bytes of payload each tenant may send in a day, to all nodes
/// together. This node counts what comes to it and now and then exchanges that
/// for the sums of all: a tenant can be over its limit by what the others took
/// since. A day is the database's. May be called from any thread; costs nothing
/// while nobody has a limit. It remembers who has sent something today.
/// The unit and period are the caller's, so it also counts events per month.
class daily_intake {
public:
  using time_point = std::chrono::steady_clock::time_point;
  /// Bytes by tenant.
  using counts = std::unordered_map<std::string, std::int64_t>;

  static constexpr std::chrono::seconds between_exchanges{2};

  bool limited() const { return limited_; }

  /// For tenants that have no limit of their own; 0: none.
  void configure(std::int64_t bytes);
  /// A tenant's own.
  void override(counts some);
  /// Drops a deleted tenant's limit and count.
  void forget(const std::string& tenant);
  /// Replaces sums that may still include a deleted tenant's bytes.
  void correct(const counts& sums);

  struct answer {
    bool granted = true;
    bool counted = false;            ///< give it back if it does not come in
    std::chrono::seconds next_in{0}; ///< until there is more, when refused
  };
  answer take(const std::string& tenant, std::int64_t bytes, time_point now);
  void give_back(const std::string& tenant, std::int64_t bytes);

  /// What the others have not heard of.
  struct report {
    counts fresh;
    std::uint64_t day = 0; ///< a number of this node
  };
  /// What all nodes have counted of those in a report, with that report. Who is
  /// not in it is no tenant.
  struct totals {
    counts bytes;
    std::chrono::seconds left{0}; ///< of the day
  };
  /// Nothing when it is too early, another exchange is under way, or nothing
  /// is to be told. Else one of the two below has to follow.
  std::optional<report> begin_exchange(time_point now);
  void end_exchange(const report& told, const totals& heard, time_point now);
  /// It may not have been heard, and will be told again.
  void miss_exchange();
  /// Takes the sums as read from the database, also of tenants that have sent
  /// nothing to this node.
  void load(const totals& stored, time_point now);

private:
  struct sent {
    std::int64_t all = 0;   ///< by the last exchange
    std::int64_t fresh = 0; ///< and since then, here
  };

  std::int64_t limit_of(const std::string& tenant) const;
  void note_day_end(time_point end);
  void add(const std::string& tenant, std::int64_t bytes);

  std::atomic<bool> limited_{false};
  std::mutex mutex_;
  std::int64_t limit_ = 0;
  counts own_limits_;
  std::unordered_map<std::string, sent> today_;
  std::uint64_t day_ = 0;
  std::optional<time_point> day_ends_;
  time_point next_exchange_ = time_point::min();
  bool exchanging_ = false;
};

} // namespace postrider
