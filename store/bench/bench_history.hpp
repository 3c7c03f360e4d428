#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace postrider::store {

class session;

/// Old data for retention to remove during a benchmark, and the sizes that a
/// long run watches. Throws `error`; not thread-safe.
class bench_history {
public:
  explicit bench_history(const std::string& url);
  /// Drops the copies that were never attached.
  ~bench_history();
  bench_history(const bench_history&) = delete;
  bench_history& operator=(const bench_history&) = delete;

  /// Copies today's partition of each daily table, dated `age` days back.
  /// Retention does not see the copies until they are attached.
  void copy_today(int age);
  /// Attaches the oldest day that is not attached yet, without scanning it.
  void attach_oldest();
  /// The copies that still exist, attached or not.
  std::vector<std::string> tables_left();

  /// Adds idempotency keys that reach `age` evenly over the next `span`.
  void add_keys(const std::string& tenant, std::uint64_t count,
                std::chrono::milliseconds age, std::chrono::milliseconds span);
  std::int64_t keys_left(const std::string& tenant);

  /// Of all daily tables, with their indexes.
  std::int64_t history_bytes();
  /// Of the delivery table, with its indexes.
  std::int64_t queue_bytes();
  std::int64_t pending();

private:
  struct copy {
    int age = 0;
    std::string table;
    std::string attach_sql; ///< empty once it has run
  };

  std::unique_ptr<session> link_;
  std::vector<copy> copies_;
};

} // namespace postrider::store
