#include "store/sources/write_back/row_follower.hpp"

#include "store/catalog/deliveries/deliveries.hpp"
#include "store/sources/write_back/event_outcomes.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

constexpr std::size_t max_same_content = 100'000;
constexpr std::size_t purge_lookups_per_sweep = 5;

bool has_news(const event_outcome& outcome, const followed_row& row) {
  return outcome.failures > row.failures
         || (outcome.state == event_outcome::status::failed && !row.failed);
}

} // namespace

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
  ledger_.add(added);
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
  if (same_content_.size() >= max_same_content)
    same_content_.clear();
  for (const auto& row : kept)
    same_content_.insert(row.event);
  update(kept);
}

std::size_t row_follower::update(std::span<const followed_row> rows) {
  return write(rows, read_outcomes(db_, events_of(rows)));
}

std::size_t row_follower::sweep(std::span<const followed_row> rows) {
  auto outcomes = read_outcomes(db_, events_of(rows));
  // A delivery that was purged looks like one that has no attempt yet.
  std::vector<const followed_row*> suspects;
  for (const auto& row : rows)
    if (const auto at = outcomes.find(row.event);
        !row.failed && at != outcomes.end() && !at->second.all_recorded)
      suspects.push_back(&row);
  std::ranges::shuffle(suspects, random_);
  suspects.resize(std::min(suspects.size(), purge_lookups_per_sweep));
  for (const auto* row : suspects)
    if (has_purged_delivery(db_, row->event)) {
      auto& outcome = outcomes[row->event];
      outcome.state = event_outcome::status::failed;
      outcome.failures = std::max(outcome.failures, row->failures);
      outcome.error = "purged";
    }
  return write(rows, outcomes);
}

/// The events that are not to be followed any further: retention has dropped
/// them, or their id now belongs to a row with another time, as after TRUNCATE.
/// The next scan finds such a row, and publishing compares its content.
std::unordered_set<uuid>
row_follower::abandoned(std::span<const followed_row> rows,
                        const outcome_map& outcomes) {
  std::vector<std::string> ids;
  for (const auto& row : rows) {
    const auto at = outcomes.find(row.event);
    if (at == outcomes.end()
            ? is_held_back(row)
            : at->second.occurred_at && !same_content_.contains(row.event)
                  && (at->second.state == event_outcome::status::delivered
                      || has_news(at->second, row) || is_held_back(row)))
      ids.push_back(row.id);
  }
  std::unordered_map<std::string, decltype(outbox_row::occurred_at)> pending;
  for (auto& row : table_.fetch_times(ids))
    pending.emplace(std::move(row.id), row.occurred_at);
  std::unordered_set<uuid> out;
  for (const auto& row : rows) {
    const auto at = outcomes.find(row.event);
    const auto time = pending.find(row.id);
    if (at == outcomes.end()
            ? time == pending.end()
            : time != pending.end() && time->second != at->second.occurred_at)
      out.insert(row.event);
  }
  return out;
}

std::size_t row_follower::write(std::span<const followed_row> rows,
                                const outcome_map& outcomes) {
  using status = event_outcome::status;
  const auto left = abandoned(rows, outcomes);
  std::vector<followed_row> changed;
  std::vector<std::string> delivered;
  std::vector<uuid> ended;
  const auto end = [&](const followed_row& row) {
    ended.push_back(row.event);
    waiting_.remove(row.id, row.event);
    same_content_.erase(row.event);
  };
  for (auto row : rows) {
    const auto found = outcomes.find(row.event);
    if (left.contains(row.event))
      end(row);
    if (left.contains(row.event) || found == outcomes.end())
      continue;
    const auto& outcome = found->second;
    const bool fails = outcome.state == status::failed && !row.failed;
    const bool differs = has_news(outcome, row);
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
  // A row with a failure is no longer read, so only the ledger leads to it.
  ledger_.store_now(events_of(changed));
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

} // namespace postrider::store
