#include "store/sources/replication/initial_copy.hpp"

#include "store/sources/replication/snapshot.hpp"
#include "store/sources/replication/standbys.hpp"

#include <thread>

namespace postrider::store {

initial_copy::initial_copy(postgresql_client& client, outbox_table& table,
                           const server_text& text, const std::string& new_slot)
    : client_{client}, table_{table}, text_{text} {
  client_.run("begin read only isolation level repeatable read",
              outbox_statement_timeout);
  if (new_slot.empty())
    return;
  client_.send("CREATE_REPLICATION_SLOT " + quote_name(new_slot)
               + " LOGICAL pgoutput "
               + (has_failover_slots(client_) ? "(SNAPSHOT 'use', FAILOVER)"
                                              : "USE_SNAPSHOT"));
  phase_ = phase::creating_slot;
}

bool initial_copy::await_snapshot(
    std::chrono::steady_clock::time_point deadline) {
  while (phase_ == phase::creating_slot)
    if (!advance(deadline, {}, phase::created))
      return false;
  if (has_snapshot())
    return true;
  // A slot's snapshot can include a commit that still waits for a standby.
  transaction_snapshot snapshot;
  client_.run(transaction_snapshot::query, outbox_statement_timeout,
              [&](sql_row row) { snapshot.add(row); });
  while (snapshot.is_ahead_of(table_.database())) {
    if (std::chrono::steady_clock::now() >= deadline)
      return false;
    std::this_thread::sleep_for(std::chrono::milliseconds{50});
  }
  phase_ = phase::ready;
  return true;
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
