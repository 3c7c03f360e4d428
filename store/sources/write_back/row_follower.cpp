#include "store/sources/write_back/row_follower.hpp"

#include "store/catalog/deliveries/deliveries.hpp"
#include "store/sources/write_back/event_outcomes.hpp"

#include <algorithm>

namespace postrider::store {

row_follower::row_follower(catalog& db, row_ledger& ledger, outbox_table& table,
                           const source_columns& names)
    : db_{db}, ledger_{ledger}, table_{table}, columns_{table, names} {
  constexpr int page_size = 20'000;
  for (auto rows = ledger_.after({}, page_size); !rows.empty();
       rows = ledger_.after(rows.back().event, page_size))
    for (const auto& row : rows)
      note_state(row);
}

void row_follower::follow(std::span<published_row> rows) {
  std::vector<followed_row> added;
  std::vector<published_row*> repeated;
  for (auto& row : rows)
    if (row.duplicate)
      repeated.push_back(&row);
    else
      note_state(added.emplace_back(followed_row{row.event, row.id}));
  ledger_.save(added);
  follow_again(repeated);
}

void row_follower::follow_again(std::span<published_row* const> rows) {
  std::vector<uuid> events;
  for (const auto* row : rows)
    events.push_back(row->event);
  const auto known = ledger_.find(events);
  const auto outcomes = read_outcomes(db_, events);
  std::vector<followed_row> kept;
  std::vector<uuid> lost;
  for (auto* row : rows) {
    const auto at = std::ranges::find(known, row->event, &followed_row::event);
    auto entry = at == known.end() ? followed_row{row->event, row->id} : *at;
    const bool was_reset = entry.failed && columns_.marks_failures();
    const auto outcome = outcomes.find(row->event);
    if (outcome == outcomes.end()
        || (was_reset && !outcome->second.all_recorded)) {
      // Nothing is left to follow or retry, so the next scan publishes it anew.
      ledger_.release_key(row->tenant, row->key, row->event);
      lost.push_back(row->event);
      row->duplicate = false;
      continue;
    }
    if (was_reset) {
      // One that cannot be reset fails the row again in `update`.
      for (const auto& delivery : outcome->second.dead_letters)
        reset_delivery(db_, delivery);
      entry.failed = row->duplicate = false;
      entry.reset_failures = entry.failures = outcome->second.failures;
    }
    kept.push_back(std::move(entry));
  }
  ledger_.remove(lost);
  ledger_.save(kept);
  update(kept);
}

std::size_t row_follower::update(std::span<const followed_row> rows) {
  using status = event_outcome::status;
  const auto outcomes = read_outcomes(db_, events_of(rows));
  std::vector<followed_row> changed;
  std::vector<std::string> delivered;
  std::vector<uuid> ended;
  const auto end = [&](const followed_row& row) {
    ended.push_back(row.event);
    waiting_.remove(row.id, row.event);
  };
  for (auto row : rows) {
    const auto found = outcomes.find(row.event);
    if (found == outcomes.end()) {
      if (!stays_failed(row))
        end(row);
      continue;
    }
    const auto& outcome = found->second;
    const bool fails = outcome.state == status::failed && !row.failed;
    const bool differs = fails || outcome.failures > row.failures;
    if (differs) {
      columns_.set(row.id, outcome.failures - row.reset_failures, outcome.error,
                   fails);
      row.failures = outcome.failures;
      row.failed = row.failed || fails;
    }
    if (outcome.state == status::delivered) {
      // After a crash, the table may have a failure that the ledger lacks.
      if (row.failed || outcome.failures > 0)
        columns_.clear_failure(row.id);
      delivered.push_back(row.id);
      end(row);
      continue;
    }
    note_state(row);
    if (differs)
      changed.push_back(std::move(row));
  }
  columns_.write();
  table_.complete(delivered);
  ledger_.save(changed);
  ledger_.remove(ended);
  return changed.size() + ended.size();
}

void row_follower::note_state(const followed_row& row) {
  if (row.failed && columns_.marks_failures())
    waiting_.remove(row.id, row.event);
  else
    waiting_.add(row.id, row.event);
}

/// Whether only the ledger keeps a failed row from being published again.
bool row_follower::stays_failed(const followed_row& row) {
  return row.failed && !columns_.marks_failures()
         && table_.fetch_pending({&row.id, 1}, {.payload = 0}).front();
}

} // namespace postrider::store
