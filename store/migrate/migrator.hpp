#pragma once

#include "store/migrate/batch_form.hpp"
#include "store/migrations.hpp"

#include <chrono>
#include <functional>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

struct migration_status {
  int number = 0;
  std::string name;
  bool applied = false;
  std::string applied_at; ///< RFC 3339, empty when not applied
};

struct migration_options {
  /// How long one migration waits for other sessions.
  std::chrono::seconds wait{900};
  /// Lifts the limit on how long a migration may block producers.
  bool offline = false;
};

/// Schema of the database against the migrations compiled into this binary.
class migrator {
public:
  using reporter = std::function<void(const std::string&)>;

  /// `report` is told about blocking sessions and repaired grants. By default
  /// that goes to standard error.
  explicit migrator(std::string url, reporter report = {});

  /// Applies what is missing, each in a transaction of its own, under an
  /// advisory lock: safe when several nodes start at once. Returns the names
  /// of what was applied. Throws `broken` when the database is newer than this
  /// binary. Delays no producer by more than a second. Includes `repair`.
  std::vector<std::string> up(const migration_options& options = {});
  /// The same with other migrations than this binary's.
  std::vector<std::string> up(const migration_options& options,
                              std::span<const migration> wanted);

  std::vector<migration_status> status();

  /// Throws `broken`, saying what to do, unless the schema is exactly what
  /// this binary needs.
  void check();

  /// Both need a schema that passes `check`.
  batch_form publish_batch_form();
  void set_publish_batch_form(batch_form wanted);

  /// Makes the time partitions of `event` and `attempt` for the days from
  /// yesterday to `ahead` days from now, where they are missing. Safe at any
  /// time from any number of nodes. Gives up if one is blocked for 10 s.
  void make_partitions(int ahead);

  /// Restores the grants and casts that a dump and restore can lose.
  void repair();

private:
  std::string url_;
  reporter report_;
};

} // namespace postrider::store
