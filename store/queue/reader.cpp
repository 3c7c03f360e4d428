#include "store/queue/reader.hpp"

#include "store/connection_pool.hpp"
#include "store/error.hpp"
#include "store/queue/reader_impl.hpp"
#include "store/queue/reader_statements.hpp"
#include "store/queue/snapshot.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace postrider::store {

namespace {

constexpr int id_column = 0;
constexpr int now_column = 10;
// Behind the columns of a delivery in `statements::read`.
constexpr int allocated_column = 15;
constexpr int snapshot_column = 16;
constexpr int next_column = 17;
// The same place in `statements::sweep` and `statements::read_lagging`.
constexpr int walked_column = 15;
constexpr int owner_column = 15;
constexpr int share_column = 16;

constexpr auto infinity = std::numeric_limits<std::int64_t>::max();

std::vector<delivery> all_of(const pg::rows& from) {
  std::vector<delivery> out;
  out.reserve(static_cast<std::size_t>(from.size()));
  for (int row = 0; row < from.size(); ++row) {
    if (!from.null(row, id_column))
      out.push_back(read_delivery(from, row));
  }
  return out;
}

void set_owner(delivery& row, std::int64_t partition) {
  const auto home = row.home();
  row.partition = static_cast<std::uint16_t>(partition);
  row.moved_from = home == row.partition ? std::nullopt : std::optional{home};
}

/// The rows of shares. On Citus an endpoint that has moved can return `room`
/// rows from each of its partitions, of which only the first count.
std::vector<delivery> rows_of_shares(const pg::rows& from,
                                     std::span<const lagging> wanted) {
  std::vector<delivery> out;
  out.reserve(static_cast<std::size_t>(from.size()));
  std::vector<int> taken(wanted.size());
  for (int row = 0; row < from.size(); ++row) {
    if (from.null(row, id_column))
      continue;
    const auto share =
        static_cast<std::size_t>(from.int8(row, share_column) - 1);
    if (taken.at(share)++ < wanted[share].room)
      set_owner(out.emplace_back(read_delivery(from, row)),
                from.int2(row, owner_column));
  }
  return out;
}

/// Adds the parameters of `statements::committed`.
template <class Position>
pg::params& add_snapshot(pg::params& to, const std::optional<Position>& at) {
  if (at)
    to.bytes(at->snapshot).bytes(std::to_string(at->ids.seen.next));
  return to;
}

} // namespace

pg::array array_of(std::span<const std::int64_t> values) {
  pg::array out{pg::type::int8};
  for (const auto value : values)
    out.int8(value);
  return out;
}

pg::array array_of(std::span<const std::uint16_t> partitions) {
  pg::array out{pg::type::int2};
  for (const auto partition : partitions)
    out.int2(static_cast<std::int16_t>(partition));
  return out;
}

delivery read_delivery(const pg::rows& from, int row) {
  delivery out;
  out.id = from.int8(row, 0);
  out.partition = static_cast<std::uint16_t>(from.int2(row, 1));
  out.endpoint = from.int8(row, 2);
  out.event = from.id(row, 3);
  out.stream = from.int8(row, 4);
  out.attempts = from.int2(row, 5);
  if (!from.null(row, 6))
    out.max_attempts = from.int2(row, 6);
  out.size = from.int4(row, 7);
  const auto now = from.micros(row, 10);
  out.remaining = std::min<std::chrono::milliseconds>(
      std::chrono::milliseconds{(from.micros(row, 8) - now) / 1000},
      std::chrono::years{100}); // the deadline may be 'infinity'
  out.location = from.tid(row, 13);
  out.endpoints_version = from.int8(row, 14);
  const auto rare = from.int8s(row, 12);
  if (!rare.empty()) {
    out.sequence = rare[3];
    out.stream_order = rare[4];
    out.scheduled_as = rare[5];
    out.scheduled_for = rare[6];
  }
  if (from.null(row, 9))
    return out;
  const auto due = from.micros(row, 9);
  out.held = due == infinity;
  if (!out.held)
    out.due = due;
  out.auth_retried = from.boolean(row, 11);
  if (!rare.empty()) {
    set_owner(out, rare[0]);
    out.was_blocked = rare[1] != 0;
    out.overtaken = rare[2] != 0;
  }
  return out;
}

reader::impl::impl(database where)
    : link{where,
           {.application_name = "postrider reader",
            .settings = statements::reader_settings()}},
      writer{where.pooled_in(connection_pool::make(0)),
             {.application_name = "postrider numbering"}},
      workers{link,
              {.application_name = "postrider reader",
               .settings = statements::reader_settings()}} {}

reader::reader(database where)
    : impl_{std::make_unique<impl>(std::move(where))} {}

reader::~reader() = default;

void reader::impl::expect_the_same() {
  if (opened == 0)
    opened = link.opened();
  if (opened != link.opened())
    throw error{error::kind::transient, "the database connection was reset"};
}

void reader::impl::expect_rising(std::int64_t allocated) {
  if (std::exchange(highest_allocated, allocated) <= allocated
      || opened != link.opened() || !link.where().history)
    return;
  link.close();
  throw error{error::kind::transient, "the delivery ids were reset"};
}

reader::impl::position reader::impl::peek() {
  const auto found = link.run(statements::peek, {});
  position out{{}, std::string{found.bytes(0, 1)}, found.micros(0, 3)};
  out.ids.allocated = found.int8(0, 0);
  expect_rising(out.ids.allocated);
  out.ids.distributed = link.distributed();
  out.ids.endpoints_version = found.int8(0, 4);
  out.ids.seen = parse_snapshot(out.snapshot);
  set_next(out.ids.seen, found.int4(0, 2));
  return out;
}

std::optional<reader::impl::position> reader::impl::committed_position() {
  if (!link.distributed())
    return std::nullopt;
  // A transaction that a worker began can be reported as committed while it is
  // still prepared on the coordinator, and so running in the snapshot.
  link.run(statements::await_commits, {});
  auto out = peek();
  workers.run_on_each(statements::await_commits);
  return out;
}

pg::rows reader::impl::run(const std::optional<position>& at,
                           const pg::statement& what, const pg::params& given) {
  return at ? workers.run(what, given) : link.run(what, given);
}

/// Rows, and `at` or the row of `peek` among them.
new_rows reader::impl::rows_seen(const pg::rows& found,
                                 const std::optional<position>& at) {
  expect_the_same();
  auto out = at ? at->ids : new_rows{};
  out.rows = all_of(found);
  // Their writers had ended when the position was read.
  if (at)
    for (auto& row : out.rows)
      row.endpoints_version = out.endpoints_version;
  for (int row = 0; row < found.size(); ++row) {
    if (!found.null(row, id_column))
      continue;
    out.allocated = found.int8(row, allocated_column);
    expect_rising(out.allocated);
    out.seen = parse_snapshot(found.bytes(row, snapshot_column));
    set_next(out.seen, found.int4(row, next_column));
    break;
  }
  out.publishing = publishing.follow(link, out);
  return out;
}

new_rows reader::peek() {
  auto out = impl_->peek().ids;
  impl_->expect_the_same();
  out.publishing = impl_->publishing.follow(impl_->link, out);
  return out;
}

std::int64_t reader::start_of(std::span<const std::uint16_t> partitions) {
  // Read first: what is given out afterwards is above it, seen or not.
  const auto allocated = impl_->peek().ids.allocated;
  impl_->opened = impl_->link.opened();
  impl_->committed_position();
  auto where = array_of(partitions);
  const auto found =
      impl_->link.run(statements::start_of, pg::params{}.add(where));
  impl_->publishing = {};
  impl_->floor = impl_->link.run(statements::lowest_floor, {}).int8(0, 0);
  impl_->expect_the_same();
  return found.null(0, 0) ? allocated : std::min(allocated, found.int8(0, 0));
}

new_rows reader::read(std::span<const std::uint16_t> partitions,
                      std::int64_t after, std::int64_t upto,
                      std::span<const std::int64_t> skip, int limit) {
  auto where = array_of(partitions);
  auto without = array_of(skip);
  const auto at = impl_->committed_position();
  pg::params given;
  given.add(where).int8(std::max(after, impl_->floor)).int8(upto);
  given.add(without).int4(limit);
  return impl_->rows_seen(
      impl_->run(at, statements::read, add_snapshot(given, at)), at);
}

new_rows reader::leap(std::span<const std::uint16_t> partitions,
                      std::int64_t after, std::int64_t upto,
                      std::span<const std::int64_t> skip) {
  auto where = array_of(partitions);
  auto without = array_of(skip);
  const auto at = impl_->committed_position();
  pg::params given;
  given.add(where).int8(std::max(after, impl_->floor)).int8(upto).add(without);
  return impl_->rows_seen(
      impl_->link.run(statements::leap, add_snapshot(given, at)), at);
}

std::vector<delivery> reader::read_lagging(std::span<const lagging> wanted,
                                           std::int64_t upto) {
  pg::array partitions{pg::type::int2};
  pg::array endpoints{pg::type::int8};
  pg::array after{pg::type::int8};
  pg::array room{pg::type::int4};
  pg::array held{pg::type::boolean};
  pg::array unattempted{pg::type::boolean};
  for (const auto& share : wanted) {
    partitions.int2(static_cast<std::int16_t>(share.partition));
    endpoints.int8(share.endpoint);
    after.int8(share.after);
    room.int4(share.room);
    held.boolean(share.held);
    unattempted.boolean(share.unattempted);
  }
  const auto at = impl_->committed_position();
  pg::params given;
  given.add(partitions).add(endpoints).add(after).add(room).int8(upto);
  given.add(held).add(unattempted);
  const auto found =
      impl_->run(at, statements::read_lagging, add_snapshot(given, at));
  impl_->expect_the_same();
  return rows_of_shares(found, wanted);
}

std::vector<health_notice>
reader::health_due(std::span<const std::uint16_t> partitions, int limit) {
  auto where = array_of(partitions);
  const auto found = impl_->link.run(statements::health_due,
                                     pg::params{}.add(where).int4(limit));
  std::vector<health_notice> out;
  for (int row = 0; row < found.size(); ++row)
    out.push_back({found.int8(row, 0),
                   static_cast<std::uint16_t>(found.int2(row, 1)),
                   found.boolean(row, 2)});
  return out;
}

due_rows reader::read_due(std::span<const std::uint16_t> partitions,
                          std::int64_t after,
                          std::span<const std::int64_t> skip, int limit) {
  auto where = array_of(partitions);
  auto without = array_of(skip);
  const auto at = impl_->committed_position();
  pg::params given;
  given.add(where).micros(after).add(without).int4(limit);
  if (at)
    given.micros(at->now);
  const auto found = impl_->run(at, statements::read_due, given);
  due_rows out;
  out.now = at ? at->now : found.micros(0, now_column);
  out.rows = all_of(found);
  out.upto = std::ssize(out.rows) < limit || out.rows.empty()
                 ? out.now
                 : out.rows.back().due;
  return out;
}

due_rows reader::read_due(std::span<const lagging> wanted) {
  pg::array partitions{pg::type::int2};
  pg::array endpoints{pg::type::int8};
  pg::array after{pg::type::timestamptz};
  pg::array room{pg::type::int4};
  for (const auto& share : wanted) {
    partitions.int2(static_cast<std::int16_t>(share.partition));
    endpoints.int8(share.endpoint);
    after.micros(share.after);
    room.int4(share.room);
  }
  const auto at = impl_->committed_position();
  pg::params given;
  given.add(partitions).add(endpoints).add(after).add(room);
  if (at)
    given.micros(at->now);
  const auto found = impl_->run(at, statements::read_due_lagging, given);
  const auto now = at ? at->now : found.micros(0, now_column);
  return {now, rows_of_shares(found, wanted), now};
}

swept_rows reader::sweep(std::uint16_t partition, std::int64_t after,
                         int limit) {
  const auto at = impl_->committed_position();
  pg::params given;
  given.int2(static_cast<std::int16_t>(partition)).int8(after).int4(limit);
  if (at)
    given.int8(at->ids.allocated);
  const auto found = impl_->run(at, statements::sweep, add_snapshot(given, at));
  impl_->expect_the_same();
  swept_rows out;
  out.rows = all_of(found);
  // Only a sweep finds reissued ids, which are behind the cursor.
  if (!out.rows.empty() && !at) {
    impl_->peek();
    impl_->expect_the_same();
  }
  out.upto = std::numeric_limits<std::int64_t>::max();
  for (int row = 0; row < found.size(); ++row)
    if (!found.null(row, walked_column))
      out.upto = found.int8(row, walked_column);
  return out;
}

void reader::sweep_retries(std::span<const std::uint16_t> partitions,
                           std::int64_t after, int limit, swept_rows& into) {
  if (impl_->link.distributed())
    return;
  auto where = array_of(partitions);
  const auto found =
      impl_->link.run(statements::sweep_retries,
                      pg::params{}.add(where).micros(after).int4(limit));
  impl_->expect_the_same();
  const auto rows = all_of(found);
  into.rows.insert(into.rows.begin(), rows.begin(), rows.end());
  if (!found.null(0, walked_column))
    into.retries_upto = found.micros(0, walked_column);
}

std::vector<ending> reader::end(const uuid& node, const owner_endings& asked) {
  pg::array partitions{pg::type::int2};
  pg::array ids{pg::type::int8};
  pg::array reasons{pg::type::text};
  for (const auto& row : asked.rows) {
    partitions.int2(static_cast<std::int16_t>(row.partition));
    ids.int8(row.delivery);
    reasons.bytes(to_string(row.reason));
  }
  auto screened = array_of(asked.screened);
  pg::params given;
  given.add(partitions).add(ids).add(reasons).id(node).add(screened);
  auto ended = impl_->writer.run(statements::end_as_owner, given).int8s(0, 0);
  std::ranges::sort(ended);
  auto out = asked.rows;
  std::erase_if(out, [&](const ending& row) {
    return !std::ranges::binary_search(ended, row.delivery);
  });
  return out;
}

void reader::use_secret_keys(secret_keys_ptr keys) {
  impl_->keys = std::move(keys);
}

void reader::use_secret_key(std::string_view keys) {
  const auto made = std::make_shared<secret_keys>();
  made->use(box_of(keys));
  use_secret_keys(made);
}

} // namespace postrider::store
