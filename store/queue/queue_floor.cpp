#include "store/queue/queue_floor.hpp"

#include "store/queue/publisher_watch.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

constexpr pg::statement load_floor{
    "load_floor", "select at, ids from postrider.current_floor()"};

// Replaces the row $3, unless someone else has. The 5 s allow for a clock that
// is set back by less than the sampler would notice.
constexpr pg::statement store_floor{"store_floor", R"(
with fresh as (
  insert into postrider.queue_floor (ids, scheduled)
  select $1::int8[],
         least($2::timestamptz - interval '5 s',
               (select due_at from postrider.scheduled_delivery
                where due_at >= (select postrider.schedule_floor())
                order by due_at limit 1))
  from postrider.current_floor() f
  where coalesce(f.at, 'epoch') = $3::timestamptz
  returning at
), replaced as (
  delete from postrider.queue_floor
  where at = $3::timestamptz and exists (select from fresh))
select at, set_config('synchronous_commit', 'off', true) from fresh)"};

constexpr pg::statement remove_floor{"remove_floor",
                                     "delete from postrider.queue_floor"};

bool overlap(const publishers& a, const publishers& b) {
  return std::ranges::find_first_of(a.ids, b.ids) != a.ids.end();
}

} // namespace

bool queue_floor::load(pg::connection& link, partition_ids& cursors) {
  const auto found = link.run(load_floor, {});
  const auto at = found.null(0, 0) ? 0 : found.micros(0, 0);
  // After a crash, ids that were never committed can be given out again.
  if (at == stored_at_ && link.opened() == connection_)
    return false;
  *this = {};
  stored_at_ = at;
  connection_ = link.opened();
  cursors = {};
  if (const auto ids = found.int8s(0, 1); ids.size() == cursors.size())
    std::ranges::copy(ids, cursors.begin());
  settled_.open.allocated = std::ranges::max(cursors);
  return true;
}

void queue_floor::advance(pg::connection& link, std::int64_t allocated,
                          std::int64_t now, partition_ids& cursors) {
  // The sequence or the clock has been set back.
  if (allocated < settled_.open.allocated || now < settled_.at) {
    remove(link);
    settled_ = {};
    pending_.reset();
    cursors = {};
  }
  const horizon latest{read_publishers(link, allocated), now};
  if (pending_ && overlap(pending_->open, latest.open))
    return;
  const auto reached = latest.open.ids.empty() ? latest : pending_;
  pending_ = latest;
  if (!reached)
    return;
  for (auto& cursor : cursors)
    cursor = std::min(cursor, settled_.open.allocated);
  settled_ = *reached;
}

void queue_floor::store(pg::connection& link, const partition_ids& cursors) {
  if (settled_.at == 0)
    return;
  pg::array ids{pg::type::int8};
  for (const auto cursor : cursors)
    ids.int8(std::min(cursor, settled_.open.allocated));
  const auto stored =
      link.run(store_floor,
               pg::params{}.add(ids).micros(settled_.at).micros(stored_at_));
  if (stored.size() > 0)
    stored_at_ = stored.micros(0, 0);
}

void queue_floor::remove(pg::connection& link) {
  if (stored_at_ != 0)
    link.run(remove_floor, {});
  stored_at_ = 0;
}

} // namespace postrider::store
