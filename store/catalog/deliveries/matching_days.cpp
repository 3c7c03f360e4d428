#include "store/catalog/deliveries/matching_days.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/queue/attempt_days.hpp"
#include "store/queue/packs.hpp"
#include "store/queue/time_windows.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <vector>

namespace postrider::store {

namespace {

constexpr const char* unindexed_days_sql = "postrider.unindexed_days()";

constexpr const char* days_with_sql = R"(
postrider.days_with(nullif($1, ''), nullif($2, '')::uuid, $3::text[]))";

// The days among $3 by the highest of the blocks from $1 to $2 that they can
// have. With bounds on the day, the planner would read them all and sort.
constexpr const char* highest_days_sql = R"(
select day - date '1970-01-01', least(last_block, $2::int8)
from postrider.attempt_day
where last_block >= $1::int8 and first_block <= $2::int8
  and day <@ $3::datemultirange
order by last_block desc, day desc limit $4::int4)";

constexpr const char* last_indexed_block_sql = R"(
select last_block from postrider.attempt_day
where not day <@ $1::datemultirange order by last_block desc limit 1)";

/// As `postrider.attempt_traits` and `with_letter_traits` name them.
std::vector<std::string> traits_of(const wanted_attempts& wanted) {
  std::vector<std::string> out{"attempt"};
  const bool unsuccessful =
      wanted.unsuccessful
      || wanted.outcome.value_or("succeeded") != "succeeded";
  if (wanted.outcome)
    out.push_back(wanted.final && unsuccessful ? "ended " + *wanted.outcome
                                               : *wanted.outcome);
  else if (unsuccessful)
    out.emplace_back("unsuccessful");
  if (const auto& span = wanted.status;
      span && span->first / 100 == span->last / 100
      && (unsuccessful || span->first / 100 != 2))
    out.push_back(span->first == span->last
                      ? fmt::format("status {}", span->first)
                      : fmt::format("class {}", span->first / 100));
  // That is also the class of a success.
  if (wanted.error && *wanted.error != "internal")
    out.push_back("error " + *wanted.error);
  if (wanted.reason)
    out.push_back("reason " + *wanted.reason);
  if (wanted.letters)
    for (auto& trait : out)
      trait.insert(0, "letter ");
  return out;
}

std::vector<std::string> days_with_values(const wanted_attempts& wanted) {
  return {wanted.tenant.value_or(""),
          wanted.endpoint ? to_string(*wanted.endpoint) : "",
          text_array(traits_of(wanted))};
}

std::int64_t id_after_block(std::int64_t block) {
  return (block + 1) << packs::block_bits;
}

} // namespace

bool wanted_attempts::is_selective() const {
  return since || until || traits_of(*this).size() > 1;
}

day_set days_with(transaction& work, const wanted_attempts& wanted) {
  return attempt_days::select(
             work, fmt::format("{} + {}", unindexed_days_sql, days_with_sql),
             days_with_values(wanted))
         & day_set::between(wanted.since, wanted.until);
}

id_windows::id_windows(transaction& work, const wanted_attempts& wanted)
    : work_{work},
      unindexed_{attempt_days::select(work, unindexed_days_sql)},
      indexed_{day_set::none()} {
  if (work.distributed())
    return;
  auto values = days_with_values(wanted);
  values.push_back(unindexed_.literal());
  indexed_ =
      attempt_days::select(
          work, fmt::format("{} - $4::datemultirange", days_with_sql), values)
      & day_set::between(wanted.since, wanted.until);
}

pqxx::result id_windows::highest_days(std::int64_t lowest, std::int64_t before,
                                      int count) {
  if (indexed_.empty())
    return {};
  walk_only(work_);
  return work_.exec_params(highest_days_sql, lowest >> packs::block_bits,
                           (before - 1) >> packs::block_bits,
                           indexed_.literal(), count);
}

id_windows::window id_windows::next(std::int64_t lowest, std::int64_t before) {
  for (;;) {
    auto room = size_;
    size_ *= time_windows::growth;
    window out{unindexed_, lowest};
    for (const auto& row : highest_days(lowest, before, room + 1)) {
      const std::chrono::sys_days day{std::chrono::days{row[0].as<int>()}};
      if (room-- > 0)
        out.days |= day_set::between(day, day + std::chrono::days{1});
      else
        out.from = id_after_block(row[1].as<std::int64_t>());
    }
    // A window is of no use if its first block has attempts outside it.
    if (out.from == lowest || out.from < before)
      return out;
  }
}

std::int64_t id_windows::start_of_gap(std::int64_t before) {
  if (work_.distributed())
    return before;
  const auto last =
      work_.exec_params(last_indexed_block_sql, unindexed_.literal());
  if (last.empty() || id_after_block(last[0][0].as<std::int64_t>()) < before)
    return before;
  const auto top = highest_days(0, before, 1);
  return top.empty()
             ? 0
             : std::min(before, id_after_block(top[0][1].as<std::int64_t>()));
}

} // namespace postrider::store
