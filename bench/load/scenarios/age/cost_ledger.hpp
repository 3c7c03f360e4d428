#pragma once

#include "bench/load/report/statement_growth.hpp"

#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace postrider::app {

/// Decides which bound applies. A `total` counts rows of the whole history.
enum class work_kind : std::uint8_t { event, lookup, list, total, background };

struct counted_work {
  std::string name;
  work_kind kind = work_kind::background;
  std::string job = {}; ///< the connection's name; empty for a route
  std::string sql = {};
  call_cost cost = {}; ///< each figure is the highest of any call
};

/// By a key that is the same in every database.
using work_costs = std::map<std::string, counted_work>;

/// Adds the work, or raises the figures that it has.
void keep_highest(work_costs& all, const std::string& key,
                  const counted_work& work);

/// Collects the costs of statements. Thread-safe.
class cost_ledger {
public:
  void open();
  bool is_open() const { return open_; }
  /// Returns what was noted since `open`.
  work_costs close();

  void note(const std::string& application, const std::string& sql,
            const call_cost& cost);

  /// Between these two, the statements of the API and of SQL producers add up
  /// to one call, because their texts can depend on the data.
  void begin_call();
  void end_call(const std::string& name, work_kind kind);

private:
  std::atomic<bool> open_{false};
  std::mutex mutex_;
  work_costs costs_;
  std::optional<call_cost> call_;
};

} // namespace postrider::app
