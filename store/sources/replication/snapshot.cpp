#include "store/sources/replication/snapshot.hpp"

#include <algorithm>
#include <charconv>

namespace postrider::store {

namespace {

/// Without the epoch, as in the stream.
std::uint32_t transaction_id_of(std::string_view text) {
  std::uint64_t id = 0;
  std::from_chars(text.data(), text.data() + text.size(), id);
  return static_cast<std::uint32_t>(id);
}

} // namespace

transaction_snapshot transaction_snapshot::current(outbox_database& database) {
  transaction_snapshot out;
  database.select(query, outbox_statement_timeout,
                  [&](sql_row row) { out.add(row); });
  return out;
}

void transaction_snapshot::add(sql_row row) {
  hidden_.push_back(transaction_id_of(row[0].value_or("")));
}

bool transaction_snapshot::sees(std::uint32_t transaction) const {
  // Ids wrap around.
  return !hidden_.empty()
         && static_cast<std::int32_t>(transaction - hidden_.back()) < 0
         && std::ranges::find(hidden_, transaction) == hidden_.end();
}

std::vector<std::uint32_t> running_transactions(outbox_database& database) {
  std::vector<std::uint32_t> out;
  for (const auto& row : database.select_all(
           "select transactionid from pg_locks where granted "
           "and locktype = 'transactionid' and mode = 'ExclusiveLock'"))
    out.push_back(transaction_id_of(row[0]));
  return out;
}

} // namespace postrider::store
