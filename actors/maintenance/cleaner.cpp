#include "actors/maintenance/cleaner.hpp"

#include "store/maintenance/kept_days.hpp"
#include "store/maintenance/task_progress.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace postrider::actors {

namespace {

using std::chrono::milliseconds;
using answer = store::retention::answer;

constexpr const char* name = "janitor";
// Others wait for the database too.
constexpr milliseconds breath{20};
// Producers queued behind the lock request; let them run before the next.
constexpr milliseconds after_blocked{1'000};
constexpr std::chrono::seconds longest_retry{60};

std::string text_of(day which) {
  const std::chrono::year_month_day date{which};
  const auto two = [](unsigned number) {
    return (number < 10 ? "-0" : "-") + std::to_string(number);
  };
  return std::to_string(static_cast<int>(date.year()))
         + two(static_cast<unsigned>(date.month()))
         + two(static_cast<unsigned>(date.day()));
}

std::int64_t seconds_of(const std::vector<day>& days) {
  if (days.empty())
    return 0;
  const auto first = *std::min_element(days.begin(), days.end());
  return std::chrono::seconds{first.time_since_epoch()}.count();
}

std::string reason_of(const store::retention::kept_day& kept) {
  if (kept.need == day_need::scheduled)
    return "a scheduled delivery";
  if (kept.need == day_need::open)
    return "a pending delivery";
  return kept.cancelled_for
             ? "a retryable cancellation (" + *kept.cancelled_for + ")"
             : "a retryable dead letter";
}

} // namespace

cleaner::cleaner(const store_options& options)
    : rules_{options.retention},
      log_{options.log},
      counters_{options.counters},
      store_{options.database} {}

milliseconds cleaner::soon() const {
  return std::min<milliseconds>(rules_.every, longest_retry);
}

milliseconds cleaner::step() {
  if (!in_round_)
    return look();
  if (tasks_.empty())
    return end_round();
  const auto next = tasks_.front();
  tasks_.pop_front();
  try {
    return drop(next);
  } catch (const store::error&) {
    busy_ = true;
    // As when it is busy, later days of attempts must wait for this one.
    if (!next.events)
      std::erase_if(tasks_, [](const task& one) { return !one.events; });
    throw;
  }
}

milliseconds cleaner::look() {
  const auto found = store_.look();
  auto events = past_days(found.events, first_kept(found.now, rules_.events));
  auto attempts =
      past_days(found.attempts, first_kept(found.now, attempts_kept(rules_)));
  events.insert(events.begin(), found.detached_events.begin(),
                found.detached_events.end());
  attempts.insert(attempts.begin(), found.detached_attempts.begin(),
                  found.detached_attempts.end());
  tell(found);
  meters().overdue_event_days = std::ssize(events);
  meters().overdue_attempt_days = std::ssize(attempts);
  std::erase_if(undelivered_, [&](day which) {
    return std::ranges::find(events, which) == events.end();
  });
  meters().undelivered_event_days = std::ssize(undelivered_);
  if (rules_.hold_ddl)
    return rules_.every;
  letters_from_ = first_kept(found.now, rules_.dead_letters);
  busy_ = false;
  store_.begin_round(
      past_days(found.events, first_kept(found.now, rules_.events)));
  // Attempts first, since reducing a day of events can take long.
  for (const auto which : attempts)
    tasks_.push_back({false, which});
  for (const auto which : events)
    tasks_.push_back({true, which});
  in_round_ = true;
  return breath;
}

void cleaner::tell(const store::retention::stock& found) {
  meters().oldest_event_seconds = seconds_of(found.events);
  meters().oldest_attempt_seconds = seconds_of(found.attempts);
}

milliseconds cleaner::drop(const task& what) {
  const auto how = what.events ? store_.drop_events(what.which, letters_from_)
                               : store_.drop_attempts(what.which);
  if (how == answer::working) {
    tasks_.push_front(what);
    return breath;
  }
  store::note_day(store_, what.events, what.which, how);
  const auto which =
      (what.events ? "events of " : "attempts of ") + text_of(what.which);
  if (what.events && how != answer::busy) {
    if (how == answer::needed && store_.kept().need == day_need::open)
      undelivered_.insert(what.which);
    else
      undelivered_.erase(what.which);
    meters().undelivered_event_days = std::ssize(undelivered_);
  }
  switch (how) {
  case answer::gone:
    (what.events ? meters().dropped_event_days : meters().dropped_attempt_days)
        .add();
    --(what.events ? meters().overdue_event_days
                   : meters().overdue_attempt_days);
    log_(level::info, name, "dropped the " + which);
    break;
  case answer::needed:
    // Neither is a sign that retention is falling behind.
    if (store_.kept().reduced || store_.kept().need == day_need::scheduled)
      --meters().overdue_event_days;
    log_(level::info, name,
         "keeping the " + which + " for " + reason_of(store_.kept())
             + (store_.kept().reduced ? "; the day is reduced to needed events"
                                      : "; the whole day stays"));
    break;
  case answer::working:
    break;
  case answer::busy:
    busy_ = true;
    // Of two outcomes of one delivery the later must not go before the earlier.
    if (!what.events)
      std::erase_if(tasks_, [](const task& one) { return !one.events; });
    if (store_.blockers().empty())
      break;
    meters().blocked.add();
    log_(level::warn, name,
         "dropping the " + which + " is blocked by " + store_.blockers());
    return after_blocked;
  }
  return breath;
}

milliseconds cleaner::end_round() {
  in_round_ = false;
  if (busy_)
    return soon();
  store::finish_task(link(), store::drop_days_task, rules_.every);
  return rules_.every;
}

} // namespace postrider::actors
