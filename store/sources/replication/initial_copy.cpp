#include "store/sources/replication/initial_copy.hpp"

namespace postrider::store {

initial_copy::initial_copy(postgresql_client& client, const outbox_table& table,
                           const server_text& text, const std::string& new_slot)
    : client_{client}, table_{table}, text_{text} {
  client_.run("begin read only isolation level repeatable read",
              outbox_statement_timeout);
  if (new_slot.empty())
    return;
  client_.send("CREATE_REPLICATION_SLOT " + quote_name(new_slot)
               + " LOGICAL pgoutput USE_SNAPSHOT");
  phase_ = phase::creating_slot;
}

bool initial_copy::await_snapshot(
    std::chrono::steady_clock::time_point deadline) {
  while (phase_ == phase::creating_slot)
    if (!advance(deadline, {}, phase::ready))
      return false;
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
