#include "store/queue/ending_finder.hpp"

#include "store/queue/reader_impl.hpp"

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

// After a takeover, the hour spares a look at every endpoint that was ever
// deleted or had a cancellation.
constexpr pg::statement cancelling_endpoints{"cancelling_endpoints", R"(
select e.id
from postrider.endpoint e
left join postrider.endpoint_health h on h.endpoint = e.id
where e.version > $1::int8 and +e.partition = any($2::int2[])
  and ((e.withdrawn <> '{}' or e.deleted_at is not null)
       and e.updated_at > now() - interval '1 h'
       or h.releasing and h.state = 'disabled'))"};

constexpr pg::statement find_overdue{
    "find_overdue", "select * from postrider.overdue_deliveries($1::int4)"};
constexpr pg::statement find_cancelled{"find_cancelled", R"(
select * from postrider.cancelled_deliveries($1::int8, $2::int8, $3::int4))"};
constexpr pg::statement find_surplus{"find_surplus", R"(
select * from postrider.surplus_deliveries($1::int2[], $2::int4, $3::int4))"};

void add_endings(const pg::rows& from, found_endings& to,
                 bool is_surplus = false) {
  for (int row = 0; row < from.size(); ++row)
    to.rows.push_back(
        {static_cast<std::uint16_t>(from.int2(row, 0)), from.int8(row, 1),
         parse_end_reason(from.bytes(row, 2)).value_or(end_reason::none),
         is_surplus});
}

} // namespace

found_endings ending_finder::find(const ending_search& search) {
  found_endings out;
  watch_changed_endpoints(search);
  add_cancelled(out);
  add_endings(link_.run(find_overdue, pg::params{}.int4(chunk)), out);
  add_surplus(search, out);
  // A delivery can have several reasons; the first one counts.
  std::ranges::stable_sort(out.rows, {}, &ending::delivery);
  const auto same = [](const ending& a, const ending& b) {
    return a.delivery == b.delivery;
  };
  out.rows.erase(std::unique(out.rows.begin(), out.rows.end(), same),
                 out.rows.end());
  return out;
}

void ending_finder::watch_changed_endpoints(const ending_search& search) {
  for (const auto endpoint : search.stopped)
    watched_.try_emplace(endpoint, 0);
  const bool gained = !std::ranges::includes(partitions_, search.partitions);
  if (gained || search.endpoints_version > endpoints_version_) {
    auto partitions = array_of(search.partitions);
    const auto found = link_.run(
        cancelling_endpoints,
        pg::params{}.int8(gained ? 0 : endpoints_version_).add(partitions));
    for (int row = 0; row < found.size(); ++row)
      watched_.try_emplace(found.int8(row, 0), 0);
  }
  partitions_ = search.partitions;
  endpoints_version_ = search.endpoints_version;
}

/// Endpoints take turns, so that a long backlog delays no other cancellation.
void ending_finder::add_cancelled(found_endings& out) {
  constexpr int max_queries = 100;
  auto next = watched_.upper_bound(last_endpoint_);
  for (int queries = 0; next != watched_.end() && queries < max_queries
                        && std::ssize(out.rows) < chunk;
       ++queries) {
    auto& [endpoint, after] = *next;
    const auto found = link_.run(
        find_cancelled, pg::params{}.int8(endpoint).int8(after).int4(chunk));
    add_endings(found, out);
    last_endpoint_ = endpoint;
    const bool is_done = found.size() == 0 && after == 0;
    after = found.size() == chunk ? out.rows.back().delivery : 0;
    has_backlog_ = has_backlog_ || after != 0;
    next = is_done ? watched_.erase(next) : std::next(next);
  }
  if (next == watched_.end())
    last_endpoint_ = 0;
  out.more = last_endpoint_ != 0 || std::exchange(has_backlog_, false);
}

/// Its cost grows with the number of held deliveries, so it gets a fiftieth of
/// the time, unless it keeps finding full chunks.
void ending_finder::add_surplus(const ending_search& search,
                                found_endings& out) {
  using namespace std::chrono;
  const auto began = steady_clock::now();
  if (began < surplus_at_)
    return;
  auto partitions = array_of(search.partitions);
  const auto found = link_.run(
      find_surplus,
      pg::params{}.add(partitions).int4(chunk).int4(search.paused_max));
  add_endings(found, out, true);
  if (found.size() < chunk)
    surplus_at_ =
        began
        + std::clamp<nanoseconds>(50 * (steady_clock::now() - began), 3s, 30s);
}

} // namespace postrider::store
