#pragma once

#include "core/uuid.hpp"
#include "store/bench/aged_history.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace postrider::store {

/// Rows of the busy tenant to look up.
struct history_samples {
  struct delivery {
    std::string label; ///< recent, old, failed or unknown
    std::int64_t id = 0;
    std::uint16_t partition = 0;
    uuid event = {};
  };
  std::vector<delivery> deliveries;
  uuid operation = {};
  std::string recent_time;
  std::string old_time;
};

/// What retention has yet to remove.
struct expired_rows {
  std::int64_t tables = 0; ///< but for the events that a dead letter needs
  std::int64_t keys = 0;   ///< not a count: falls to 0 as they are deleted

  bool operator==(const expired_rows&) const = default;
};

/// The idempotency keys above some age.
struct old_keys {
  std::int64_t count = 0;
  std::string first_time;
  std::string last_time;
};

/// A database with a history, beside that of a private server. Autovacuum is
/// off for its tables, so that every run has the same plans. Throws `error`;
/// not thread-safe.
class aged_database {
public:
  /// Has half of the history, all live traffic, and a paused endpoint.
  static constexpr const char* busy_tenant = "busy";
  /// Has no events.
  static constexpr const char* idle_tenant = "idle";
  static constexpr const char* event_type = "order.paid";

  /// Replaces a database of the plan's name. Each tenant has an endpoint
  /// `main`. `check` is called often, and may throw to stop the work.
  aged_database(const std::string& server_url, const history_plan& plan,
                const std::string& receiver_url, const std::string& secret_key,
                const std::function<void()>& check);
  ~aged_database();

  const std::string& url() const noexcept { return url_; }
  history_samples samples();
  expired_rows expired_left();
  old_keys keys_older_than(int days);
  bool has_key_created_at(const std::string& time);
  /// Of the events of the expired day with a dead letter, beyond the pages that
  /// a table with a single row has.
  std::int64_t dead_letter_day_bytes();

  /// For the busy tenant.
  void publish(std::int64_t events);
  /// The lowest open delivery of its endpoint `main`; 0 if there is none.
  std::int64_t first_open();

  void hold_snapshot();
  void hold_write_transaction();
  void end_held_transaction();
  /// The tables that are not partitioned.
  void vacuum();

private:
  void add_endpoints(const std::string& receiver_url,
                     const std::string& secret_key);
  std::int64_t number(const std::string& sql);

  history_plan plan_;
  std::string url_;
  std::unique_ptr<session> link_;
  std::unique_ptr<session> holder_;
  std::int64_t endpoint_ = 0;
  std::int64_t drained_ = 0; ///< no delivery up to this id is open
  std::string first_day_;    ///< that is not expired, as in a table's name
  std::string dead_letter_table_;
};

/// An application's connection. Throws `error`; not thread-safe.
class sql_caller {
public:
  explicit sql_caller(const std::string& url);
  ~sql_caller();

  /// Selects from a function of the schema, such as `ensure_tenant('a')`.
  void call(const std::string& function);

private:
  std::unique_ptr<session> link_;
};

} // namespace postrider::store
