#include "store/maintenance/day_needs.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/maintenance/day_table.hpp"
#include "store/maintenance/letters.hpp"
#include "store/queue/attempt_days.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <limits>
#include <utility>

namespace postrider::store {

namespace {

constexpr int letters_per_chunk = 5'000;
// An attempt has the time at which its transaction began, and the clock may be
// set back.
constexpr std::int64_t attempt_time_slack_ms = 2 * 3'600'000;

constexpr const char* attempt_days_sql = R"(
select format('postrider.%I', c.relname),
       exists (select from pg_index
               where indexrelid = to_regclass(
                       format('postrider.%I', c.relname || '_letters'))
                 and indisvalid)
from pg_inherits i join pg_class c on c.oid = i.inhrelid
where i.inhparent = 'postrider.attempt'::regclass and not i.inhdetachpending
  and right(c.relname, 8) >= replace($1, '-', '')
order by c.relname desc)";

constexpr const char* day_writers_sql = R"(
select from pg_locks
where relation = to_regclass($1) and mode = 'RowExclusiveLock'
  and database = (select oid from pg_database
                  where datname = current_database()))";

} // namespace

day_needs::day_needs(day which, std::optional<day> letters_from)
    : day_{which},
      letters_from_{letters_from},
      next_queued_{day_table::first_id(which)} {}

bool day_needs::survey(transaction& work, unfinished_deliveries& queue) {
  if (stage_ == stage::start) {
    start(work);
    stage_ = stage::scheduled;
  }
  // In the order in which a delivery moves on.
  if (stage_ == stage::scheduled
      && list_queue(work, queue.scheduled, any_scheduled_))
    stage_ = stage::open;
  if (stage_ == stage::open && list_queue(work, queue.open, any_open_))
    stage_ = stage::letters;
  if (stage_ == stage::letters && list_letters(work))
    stage_ = stage::done;
  if (stage_ == stage::done || events_.size() > most_events) {
    std::ranges::sort(events_);
    events_.erase(std::unique(events_.begin(), events_.end()), events_.end());
  }
  return stage_ == stage::done || events_.size() > most_events;
}

void day_needs::start(transaction& work) {
  // A producer that is still open may commit letters of any age.
  if (work.exec_params(day_writers_sql, day_table::name_of("event", day_))
          .empty())
    complete_until_ms_ = std::numeric_limits<std::int64_t>::max();
  for (const auto& row : work.exec_params(
           attempt_days_sql, day_table::date_of(letters_from_.value_or(day{}))))
    attempt_days_.push_back({row[0].c_str(), row[1].as<bool>()});
}

bool day_needs::list_queue(transaction& work, queued_events& from, bool& any) {
  const auto stop = day_table::first_id(day_ + std::chrono::days{1});
  const auto part = from.read(work, next_queued_, stop);
  // A delivery that this page lacks had ended, or will end after it was read.
  complete_until_ms_ =
      std::min(complete_until_ms_, part.read_at_ms - attempt_time_slack_ms);
  events_.insert(events_.end(), part.ids.begin(), part.ids.end());
  effort_ += std::ssize(part.ids);
  any = any || !part.ids.empty();
  next_queued_ = part.end == stop ? day_table::first_id(day_) : part.end;
  return part.end == stop;
}

// A day of attempts from before the index is walked by delivery instead, which
// passes the letters of other days too.
bool day_needs::list_letters(transaction& work) {
  walk_only(work);
  for (int seen = 0; !attempt_days_.empty() && seen < letters_per_chunk;) {
    const auto& [table, indexed] = attempt_days_.back();
    const std::string key = indexed ? "d.event" : "d.delivery";
    auto range = indexed ? in_day() : "true";
    if (after_key_)
      range += fmt::format(" and {} > {}", key, work.quote(*after_key_));
    const auto chunk = work.exec1(fmt::format(
        "select count(*), (array_agg(key order by key desc))[1] from ("
        "select {} as key from {} d where {} and {} order by 1 limit {}) c",
        key, table, undelivered_end, range, letters_per_chunk));
    const auto size = chunk[0].as<int>();
    if (size > 0) {
      const auto condition = fmt::format("{} and {} <= {} and {}", range, key,
                                         work.quote(chunk[1].c_str()),
                                         indexed ? "true" : in_day());
      const auto reach = attempt_days::of_rows(
          work, fmt::format("select delivery, event from {} d where {} and {}",
                            table, undelivered_end, condition));
      add_letters(work.exec(
          reach.narrow(letters_among(table, condition, time_from(0)))));
    }
    seen += size;
    effort_ += size;
    if (size == letters_per_chunk) {
      after_key_ = chunk[1].c_str();
    } else {
      after_key_.reset();
      attempt_days_.pop_back();
    }
  }
  return attempt_days_.empty();
}

void day_needs::add_letters(const pqxx::result& rows) {
  for (const auto& row : rows) {
    const auto event = id_of(row[0]);
    if (events_.empty() || events_.back() != event)
      events_.push_back(event);
    const bool cancelled = row[2].as<bool>();
    if (!example_ || (example_->cancelled_for && !cancelled))
      example_ = letter{row[1].as<std::int64_t>(),
                        cancelled ? std::optional<std::string>{row[3].c_str()}
                                  : std::nullopt};
  }
}

std::string day_needs::in_day() const {
  return fmt::format(
      "d.event >= '{}' and d.event < '{}'",
      to_string(day_table::first_id(day_)),
      to_string(day_table::first_id(day_ + std::chrono::days{1})));
}

std::string day_needs::time_from(std::int64_t ms) const {
  const std::chrono::milliseconds oldest =
      letters_from_.value_or(day{}).time_since_epoch();
  return fmt::format("to_timestamp({})",
                     std::max<std::int64_t>(ms, oldest.count()) / 1000);
}

day_need day_needs::need() const {
  if (any_open_)
    return day_need::open;
  if (example_)
    return day_need::dead_letters;
  return any_scheduled_ ? day_need::scheduled : day_need::none;
}

std::optional<std::string> day_needs::cancelled_for() const {
  return need() == day_need::dead_letters ? example_->cancelled_for
                                          : std::nullopt;
}

std::optional<std::vector<uuid>> day_needs::take_events() {
  auto events = std::exchange(events_, {});
  if (events.size() > most_events)
    return std::nullopt;
  return events;
}

bool day_needs::persists(transaction& work,
                         unfinished_deliveries& queue) const {
  const auto has_any = [&](queued_events& in) {
    const auto stop = day_table::first_id(day_ + std::chrono::days{1});
    const auto part = in.read(work, day_table::first_id(day_), stop);
    return !part.ids.empty() || part.end != stop;
  };
  if (has_any(queue.open) != any_open_)
    return false;
  if (any_open_)
    return true;
  if (!example_)
    return has_any(queue.scheduled);
  walk_only(work);
  const auto sql = letters_among(
      "postrider.attempt", fmt::format("d.delivery = {}", example_->delivery),
      time_from(0));
  return !work.exec(attempt_days::of_delivery(work, example_->delivery)
                        .narrow(sql))
              .empty();
}

std::vector<uuid> day_needs::overlooked(transaction& work,
                                        const std::string& unsaved,
                                        int most) const {
  const auto condition = in_day() + " and " + unsaved;
  std::vector<uuid> out;
  const auto add = [&](const std::string& query) {
    if (std::ssize(out) < most)
      for (const auto& row :
           work.exec(fmt::format("{} limit {}", query, most - std::ssize(out))))
        out.push_back(id_of(row[0]));
  };
  work.exec0("set local jit = off");
  // In the order in which a delivery moves on, so that none is missed.
  add("select event from postrider.scheduled_delivery d where " + condition);
  add("select event from postrider.delivery d where " + condition);
  walk_only(work);
  add(letters_among("postrider.attempt", condition,
                    time_from(complete_until_ms_)));
  std::ranges::sort(out);
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

} // namespace postrider::store
