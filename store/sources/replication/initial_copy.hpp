#pragma once

#include "store/sources/outbox/outbox_table.hpp"
#include "store/sources/outbox/postgresql_client.hpp"
#include "store/sources/replication/server_text.hpp"

namespace postrider::store {

/// Reads the pending rows of a table in one snapshot. The server waits while
/// rows are not taken, so only one is in memory.
class initial_copy {
public:
  /// With `new_slot`, it creates that slot and uses its snapshot: every row is
  /// then either copied or streamed. Otherwise a row can be both.
  initial_copy(postgresql_client& client, outbox_table& table,
               const server_text& text, const std::string& new_slot);

  /// False if it still waits for running transactions at the deadline.
  bool await_snapshot(std::chrono::steady_clock::time_point deadline);
  bool has_snapshot() const { return phase_ >= phase::ready; }
  /// Nothing at the deadline or the end. The payload limit of the first call
  /// also applies to later ones.
  std::optional<outbox_row>
  next(const outbox_limits& limits,
       std::chrono::steady_clock::time_point deadline);
  bool finished() const { return phase_ == phase::finished; }
  /// Throws if another session waits for the copy's lock on the table. The
  /// application's inserts would queue behind that session.
  void require_no_waiter();

private:
  enum class phase : std::uint8_t {
    creating_slot,
    awaiting_commits,
    ready,
    reading,
    finished
  };

  std::vector<std::uint32_t> running_in_snapshot();
  /// Handles one result. After the last, it enters the next phase.
  bool advance(std::chrono::steady_clock::time_point deadline,
               const sql_row_handler& on_row, phase following);

  postgresql_client& client_;
  outbox_table& table_;
  const server_text& text_;
  outbox_limits limits_;
  /// Those that may have committed before the slot's position.
  std::vector<std::uint32_t> awaited_;
  phase phase_ = phase::awaiting_commits;
};

} // namespace postrider::store
