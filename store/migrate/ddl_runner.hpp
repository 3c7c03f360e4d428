#pragma once

#include "store/pg/session.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace postrider::store {

/// Changes the schema beside running producers. A lock request makes every
/// later one queue behind it, so each try is short, and the next starts only
/// when the transactions that blocked it have ended. Throws `error`.
class ddl_runner {
public:
  /// What the server limits in one try.
  enum class limit : std::uint8_t {
    total_time, ///< 700 ms for all lock waits and the work together
    lock_waits, ///< 400 ms for each lock
    none,       ///< for statements whose locks do not conflict with publishing
  };

  /// Each `run` gives up after `timeout`. `report` is told what it waits for.
  ddl_runner(const std::string& url, std::chrono::seconds timeout,
             std::function<void(const std::string&)> report);

  /// Runs one statement in its own transaction. `what` names it in messages.
  pqxx::result run(const std::string& what, const std::string& statement,
                   limit bound);

  /// The connection that runs the statements.
  session& connection() { return connection_; }

private:
  pqxx::result try_once(const std::string& what, const std::string& sql);
  void find_blockers(int backend);
  bool blockers_remain();
  std::string describe_blockers() const;

  std::chrono::seconds timeout_;
  std::function<void(const std::string&)> report_;
  session connection_;
  /// Sees who blocks `connection_`. Reset if it cannot connect.
  std::optional<session> observer_;
  /// Descriptions by virtual transaction id.
  std::map<std::string, std::string> blockers_;
};

} // namespace postrider::store
