#include "store/sources/replication/initial_copy.hpp"

#include "store/sources/replication/snapshot.hpp"
#include "store/sources/replication/standbys.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <thread>

namespace postrider::store {

initial_copy::initial_copy(postgresql_client& client, outbox_table& table,
                           const server_text& text, const std::string& new_slot)
    : client_{client}, table_{table}, text_{text} {
  client_.run("begin read only isolation level repeatable read",
              outbox_statement_timeout);
  if (new_slot.empty()) {
    // A commit that still waits for a standby may precede the slot. It is not
    // streamed then, so the snapshot must include it.
    if (has_synchronous_standbys(table_.database()))
      awaited_ = running_transactions(table_.database());
    return;
  }
  client_.send("CREATE_REPLICATION_SLOT " + quote_name(new_slot)
               + " LOGICAL pgoutput "
               + (has_failover_slots(client_) ? "(SNAPSHOT 'use', FAILOVER)"
                                              : "USE_SNAPSHOT"));
  phase_ = phase::creating_slot;
}

bool initial_copy::await_snapshot(
    std::chrono::steady_clock::time_point deadline) {
  while (phase_ == phase::creating_slot) {
    if (!advance(deadline, {}, phase::awaiting_commits))
      return false;
    if (phase_ == phase::awaiting_commits)
      awaited_ = running_in_snapshot();
  }
  while (!awaited_.empty()) {
    const auto running = running_transactions(table_.database());
    std::erase_if(awaited_, [&](std::uint32_t id) {
      return std::ranges::find(running, id) == running.end();
    });
    if (awaited_.empty())
      break;
    if (std::chrono::steady_clock::now() >= deadline)
      return false;
    std::this_thread::sleep_for(std::chrono::milliseconds{50});
  }
  phase_ = std::max(phase_, phase::ready);
  return true;
}

/// A slot's snapshot can include a commit that still waits for a standby.
std::vector<std::uint32_t> initial_copy::running_in_snapshot() {
  transaction_snapshot snapshot;
  client_.run(transaction_snapshot::query, outbox_statement_timeout,
              [&](sql_row row) { snapshot.add(row); });
  auto out = running_transactions(table_.database());
  std::erase_if(out, [&](std::uint32_t id) { return !snapshot.sees(id); });
  return out;
}

void initial_copy::require_no_waiter() {
  if (phase_ != phase::reading)
    return;
  const auto waiters = table_.database().select_all(
      fmt::format("select pid from pg_locks where locktype = 'relation' "
                  "and not granted and {} = any (pg_blocking_pids(pid))",
                  PQbackendPID(client_.handle())));
  if (!waiters.empty())
    throw error{error::kind::transient,
                fmt::format("the initial copy starts again, because pid {} "
                            "waits for its lock on table {}",
                            waiters[0][0], table_.layout().table)};
}

std::optional<outbox_row>
initial_copy::next(const outbox_limits& limits,
                   std::chrono::steady_clock::time_point deadline) {
  std::optional<outbox_row> row;
  if (!await_snapshot(deadline))
    return row;
  if (phase_ == phase::ready) {
    limits_ = limits;
    client_.send(text_.disable_conversion_sql()
                 + table_.pending_rows_sql(limits_) + "; commit");
    phase_ = phase::reading;
  }
  const sql_row_handler keep = [&](sql_row values) {
    row = table_.decode(values, limits_, [&](std::string_view stored) {
      return text_.to_utf8(stored);
    });
  };
  while (!row && !finished() && advance(deadline, keep, phase::finished)) {
  }
  return row;
}

bool initial_copy::advance(std::chrono::steady_clock::time_point deadline,
                           const sql_row_handler& on_row, phase following) {
  while (PQisBusy(client_.handle()) != 0)
    if (!client_.receive(deadline))
      return false;
  if (const result_ptr result{PQgetResult(client_.handle()), &PQclear})
    client_.deliver(result.get(), on_row);
  else
    phase_ = following;
  return true;
}

} // namespace postrider::store
