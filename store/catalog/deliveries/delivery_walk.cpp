#include "store/catalog/deliveries/delivery_walk.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/delivery_rows.hpp"
#include "store/catalog/events/event_days.hpp"
#include "store/queue/packs.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

namespace postrider::store {

namespace {

using clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds patience{250};
// Twice as many each time: ids of what is long gone cost nothing.
constexpr std::int64_t first_range = 4'000;
// In these the time does not count, so that a busy server does not split a
// short list into pages.
constexpr int untimed_rounds = 3;
// Ids and the times of events rise together, but for what was written at the
// same time, and by clocks that differ.
constexpr std::chrono::minutes disorder{10};

// Among the next few events within a day.
constexpr const char* first_delivery_after_sql = R"(
select first_delivery from (
  select first_delivery from postrider.event
  where id >= postrider.uuid_at(to_timestamp($1::int8 / 1e3))
    and id < postrider.uuid_at(to_timestamp($1::int8 / 1e3 + 86400))
  order by id limit 100) next
where first_delivery is not null limit 1)";

/// Of the filter what an index leads to.
delivery_filter indexed(const delivery_filter& filter) {
  delivery_filter out;
  if (!filter.large_tenant)
    out.tenant = filter.tenant;
  out.endpoint = filter.endpoint;
  out.event = filter.event;
  out.only_open = filter.state == delivery_state::queued;
  if (!out.only_open)
    out.state = filter.state;
  return out;
}

class walk {
public:
  walk(transaction& work, const delivery_filter& filter, const page& where)
      : work_{work},
        filter_{filter},
        indexed_{indexed(filter)},
        most_{bounded_limit(where)},
        before_{where.before > 0 ? where.before
                                 : std::numeric_limits<std::int64_t>::max()} {}

  // Ids follow event times, except that a replay gives an old event a new id.
  delivery_page run() {
    const auto too_new =
        filter_.until ? place_of(*filter_.until + disorder) : before_;
    const auto end = clock::now() + patience;
    // On Citus, the skip's lookups would each be a round trip.
    bool may_skip =
        filter_.large_tenant && !filter_.state && !work_.distributed();
    auto since = filter_.since;
    std::int64_t lowest = 1; // where `since` seems to begin
    auto range = first_range;
    for (int round = 0;; ++round, range *= 2) {
      if (before_ > too_new)
        before_ = std::max(too_new, newest_replay_in_span() + 1);
      const auto top = newest(before_);
      if (!top
          || (since && time_of(*top) < *since - disorder && !is_replay(*top)))
        return std::move(out_);
      before_ = top->id.id + 1;
      if (round >= untimed_rounds && clock::now() >= end) {
        out_.next = before_;
        return std::move(out_);
      }
      // The end is near, and most likely only a replay hides it.
      if (lowest >= before_) {
        lowest = 1;
        range = first_range;
      }
      if (look(std::max(start_of_gap(range) - range, lowest)))
        return std::move(out_);
      if (std::exchange(may_skip, false) && out_.rows.empty())
        before_ = above_tenants_newest();
      if (round > 0)
        continue;
      if (filter_.type)
        since = std::max(since, start_of_type(work_, *filter_.type));
      if (since)
        lowest = first_delivery_after(*since - disorder).value_or(1);
    }
  }

private:
  static time_ms time_of(const delivery_row& row) {
    return postrider::time_of(row.event);
  }

  std::optional<delivery_row> newest(std::int64_t before) {
    const auto rows = newest_deliveries(work_, indexed_, 0, before, 1);
    return rows.empty() ? std::nullopt : std::optional{rows.front()};
  }

  /// Where the ids below `before_` begin that a look passes quickly, because no
  /// indexed day has a match among them and at most `most` are being retried.
  std::int64_t start_of_gap(std::int64_t most) {
    const auto wanted = last_attempts_of(filter_);
    // The first three cost a lookup for each row.
    if (filter_.type || filter_.channel || filter_.large_tenant || filter_.event
        || !wanted.is_selective())
      return before_;
    const auto start = id_windows{work_, wanted}.start_of_gap(before_);
    if (start == before_ || wanted.final)
      return start;
    const auto crowded = work_.exec_params(
        "select id from postrider.delivery "
        "where attempts > 0 and id >= $1::int8 and id < $2::int8 "
        "order by id desc offset $3::int8 limit 1",
        start, before_, most);
    return crowded.empty() ? start : crowded[0][0].as<std::int64_t>();
  }

  bool is_replay(const delivery_row& row) {
    return !work_
                .exec_params("select from postrider.replayed "
                             "where event = $1::uuid and delivery = $2::int8",
                             to_string(row.event), row.id.id)
                .empty();
  }

  /// The highest id below `before_` of a replayed event that the time filter
  /// matches, or 0.
  std::int64_t newest_replay_in_span() {
    constexpr const char* sql = R"(
select coalesce(max(delivery), 0) from postrider.replayed
where event >= postrider.uuid_at(timestamptz 'epoch' + $1::int8 * interval '1 ms')
  and event < postrider.uuid_at(timestamptz 'epoch' + $2::int8 * interval '1 ms')
  and delivery < $3::int8)";
    return work_
        .exec_params1(sql, number_of(filter_.since).value_or(0),
                      number_of(filter_.until), before_)[0]
        .as<std::int64_t>();
  }

  /// The highest id below $2 that ended for the endpoint `s` when `at` held.
  static std::string newest_ended(const std::string& at) {
    return "(select max(delivery) from postrider.attempt where endpoint = s.id "
           "and final and delivery < $2::int8 and "
           + at + "), (select max(delivery) from "
           + packs::leading("p.delivery", "p",
                            "p.endpoint = s.id and p.delivery < $2::int8 and "
                                + at + " and p.block <= "
                                + packs::block_of("$2::int8"),
                            "block desc", "1")
           + " as newest)";
  }

  /// Skips other tenants' deliveries while a large tenant has been quiet. It
  /// costs a lookup per endpoint and day, so it tries today first, and with too
  /// many endpoints it returns `before_`.
  std::int64_t above_tenants_newest() {
    constexpr int most_endpoints = 20'000;
    const std::string earlier = "at < date_trunc('day', now(), 'UTC')";
    const auto sql = fmt::format(
        R"(
with s as materialized (
  select id from postrider.endpoint where tenant = $1 limit $3::int4 + 1
), today as materialized (
  select coalesce(max(greatest(
    (select max(id + 0) from postrider.delivery
     where endpoint = s.id and id + 0 < $2::int8),
    (select max(id + 0) from postrider.scheduled_delivery
     where endpoint = s.id and id + 0 < $2::int8), {0})), 0) as id from s)
select case when (select count(*) from s) > $3::int4 then $2::int8 else (
  select 1 + case
    when (id > (select max(delivery) from postrider.attempt where {1})
          and {2} > (select max(block) from postrider.success where {1}))
         is not false then id
    else greatest(id, (select max(greatest({3})) from s)) end
  from today) end)",
        newest_ended("not " + earlier + " and at < now() + interval '2 h'"),
        earlier, packs::block_of("id"), newest_ended(earlier));
    return work_.exec_params1(sql, filter_.tenant, before_, most_endpoints)[0]
        .as<std::int64_t>();
  }

  std::optional<std::int64_t> first_delivery_after(time_ms when) {
    const auto rows =
        work_.exec_params(first_delivery_after_sql, number_of(when));
    return rows.empty() ? std::nullopt
                        : std::optional{rows[0][0].as<std::int64_t>()};
  }

  /// An id above which everything but replays is later than that.
  std::int64_t place_of(time_ms when) {
    const auto top = newest(before_);
    if (!top || time_of(*top) <= when)
      return before_;
    // A bisection would visit many days, so first try an event of that time.
    if (const auto guess = first_delivery_after(when))
      for (const auto& row : newest_deliveries(work_, {}, 0, *guess + 1, 1))
        if (time_of(row) >= when)
          return std::min(before_, row.id.id);
    std::int64_t low = 1;
    auto high = top->id.id;
    while (low < high) {
      const auto middle = low + (high - low) / 2;
      const auto row = newest(middle + 1);
      if (row && time_of(*row) > when)
        high = row->id.id;
      else
        low = middle + 1;
    }
    return high;
  }

  /// True when the page is full.
  bool look(std::int64_t from) {
    const auto wanted = most_ - static_cast<int>(std::ssize(out_.rows));
    // By a number of attempts the server expects next to nothing, and would
    // read the whole range to sort it.
    if (filter_.attempts)
      work_.exec0("set local enable_sort = off");
    const auto found =
        newest_deliveries(work_, filter_, from, before_, wanted + 1);
    if (filter_.attempts)
      work_.exec0("set local enable_sort = on");
    for (const auto& row : found) {
      if (std::ssize(out_.rows) == most_) {
        out_.next = out_.rows.back().id.id;
        return true;
      }
      out_.rows.push_back(row);
    }
    before_ = from;
    return false;
  }

  transaction& work_;
  const delivery_filter& filter_;
  delivery_filter indexed_;
  int most_;
  std::int64_t before_;
  delivery_page out_;
};

} // namespace

bool needs_walk(const delivery_filter& filter) {
  const auto& dead = filter.dead;
  // Few deliveries of one event have been replayed.
  const bool may_pass_replays = !filter.replayed && !filter.event;
  return filter.type || filter.channel || filter.status || filter.error
         || filter.attempts || filter.since || filter.until || dead.error
         || dead.reason || dead.since || dead.until || may_pass_replays
         || filter.large_tenant || filter.state == delivery_state::queued
         || filter.state == delivery_state::retrying;
}

delivery_page walk_deliveries(transaction& work, const delivery_filter& filter,
                              const page& where) {
  return walk{work, filter, where}.run();
}

} // namespace postrider::store
