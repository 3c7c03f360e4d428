#include "actors/maintenance/purger.hpp"

#include "store/maintenance/task_progress.hpp"

#include <algorithm>
#include <string_view>

namespace postrider::actors {

namespace {

// Some rows are kept for only two hours.
constexpr std::chrono::hours longest_purge_interval{1};
constexpr std::chrono::minutes longest_purge_retry{1};

bool holds_idempotency_keys(std::string_view table) {
  return table == "event_key" || table == "kept_answer";
}

} // namespace

purger::purger(const store_options& options)
    : rules_{options.retention}, counters_{options.counters} {
  for (const auto& one : store::purges())
    turns_.push_back({store::purge_cursor{one}, time_point{}});
}

purger::time_point purger::next_step() const {
  return std::max(rested_at_,
                  std::ranges::min_element(turns_, {}, &turn::due)->due);
}

void purger::step(store::session& link) {
  using std::chrono::milliseconds;
  using std::chrono::steady_clock;
  using state = store::purge_cursor::state;
  const auto every =
      std::min<milliseconds>(rules_.every, longest_purge_interval);
  const auto retry = std::min<milliseconds>(every, longest_purge_retry);
  auto& next = *std::ranges::min_element(turns_, {}, &turn::due);
  table_ = next.cursor.what().table;
  const auto began = steady_clock::now();
  store::purge_cursor::result did;
  try {
    did = next.cursor.step(link, rules_, every);
  } catch (const store::error& fault) {
    next.due = steady_clock::now() + retry;
    if (fault.is_outage() && !fault.is_out_of_resources())
      rested_at_ = steady_clock::now() + longest_purge_retry;
    throw;
  }
  const auto now = steady_clock::now();
  rested_at_ = now + store::rest_after(now - began);
  next.due = did.then == state::more   ? now
             : did.then == state::busy ? now + retry
                                       : now + every;
  if (holds_idempotency_keys(table_))
    counters_->meters.upkeep.dropped_keys.add(
        static_cast<std::uint64_t>(did.deleted));
}

} // namespace postrider::actors
