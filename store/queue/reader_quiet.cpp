// The statements by which an idle reader avoids its other ones.

#include "store/queue/reader_impl.hpp"

namespace postrider::store {

namespace {

// Every commit that wrote something changes it.
constexpr pg::statement current_snapshot{"current_snapshot",
                                         "select pg_current_snapshot()::text"};

// The last column is the time until a delivery is due or expires. Its limit
// bounds the walk past other nodes' retries.
constexpr pg::statement queue_outlook{"queue_outlook", R"(
select pg_current_snapshot()::text,
       coalesce(pg_sequence_last_value('postrider.delivery_id'), 0),
       (select coalesce(max(version), 0) from postrider.endpoint),
       postrider.ms_until(least(
         now() + interval '3 s',
         (select due_at from postrider.delivery
          where due_at > $2::timestamptz and due_at < now() + interval '3 s'
            and due_at < 'infinity'
            and coalesce(moved_to, partition) = any($1::int2[])
          order by due_at limit 1),
         (select deadline from postrider.delivery
          where expires and deadline < now() + interval '3 s'
          order by deadline limit 1))))"};

constexpr pg::statement first_occupied{"first_occupied", R"(
select w.place from unnest($1::int2[]) with ordinality as w(partition, place)
cross join lateral (
  select from postrider.delivery d
  where d.partition = w.partition
    and d.id > postrider.partition_floor(w.partition)
  order by d.id limit 1) d
limit 1)"};

} // namespace

bool reader::is_quiet(const read_state& seen) {
  auto& known = impl_->quiet;
  auto& link = impl_->link;
  const auto asked = std::chrono::steady_clock::now();
  if (asked >= known.until || seen != known.seen
      || link.run(current_snapshot, {}).bytes(0, 0) != known.snapshot) {
    auto where = array_of(seen.partitions);
    const auto found =
        link.run(queue_outlook, pg::params{}.add(where).micros(seen.due_after));
    const bool is_same = found.int8(0, 1) == seen.allocated
                         && found.int8(0, 2) <= seen.endpoints_version;
    known = {seen, std::string{found.bytes(0, 0)},
             asked + std::chrono::milliseconds{is_same ? found.int8(0, 3) : 0}};
  }
  impl_->expect_the_same();
  return asked < known.until;
}

int reader::count_empty(std::span<const std::uint16_t> partitions) {
  auto where = array_of(partitions);
  const auto found = impl_->link.run(first_occupied, pg::params{}.add(where));
  return static_cast<int>(found.size() == 0 ? std::ssize(partitions)
                                            : found.int8(0, 0) - 1);
}

} // namespace postrider::store
