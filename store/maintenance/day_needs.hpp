#pragma once

#include "core/retention.hpp"
#include "store/maintenance/queued_events.hpp"

#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// The two tables of deliveries that have not ended.
struct unfinished_deliveries {
  queued_events scheduled{"scheduled_delivery"};
  queued_events open{"delivery"};
};

/// Finds the events of an expired day that are still needed: by a scheduled or
/// open delivery, or by a letter (letters.hpp) that ended on `letters_from` or
/// later (nothing: whenever).
///
/// The survey takes many short transactions and no lock, so it misses what
/// retries and replays add meanwhile. Only `overlooked` is the last word.
class day_needs {
public:
  /// The survey stops after this many, which take 64 MB.
  static constexpr std::size_t most_events = 4'000'000;

  day_needs(day which, std::optional<day> letters_from);

  /// Continues the survey by a page of the queue or about 5,000 letters.
  /// Returns whether it is complete, which the other functions require.
  bool survey(transaction& work, unfinished_deliveries& queue);

  std::optional<day> letters_from() const { return letters_from_; }
  day_need need() const;
  /// If `need` is `dead_letters` but there are only cancellations: the reason
  /// of one, such as `endpoint_disabled`.
  std::optional<std::string> cancelled_for() const;
  /// How many rows the survey has gone through.
  std::int64_t effort() const { return effort_; }
  /// Hands over the needed ids, ascending; nothing if there are too many.
  std::optional<std::vector<uuid>> take_events();

  /// Whether `need` still applies. Reads one letter at most.
  bool persists(transaction& work, unfinished_deliveries& queue) const;

  /// Up to `most` events that are needed now, and may have escaped the survey.
  /// `unsaved` is an SQL condition on `d.event` that leaves out those that the
  /// caller keeps anyway, which must include all that the survey found.
  /// Under the retention lock, nothing else can become needed.
  std::vector<uuid> overlooked(transaction& work, const std::string& unsaved,
                               int most) const;

private:
  enum class stage { start, scheduled, open, letters, done };
  struct attempt_day {
    std::string table;
    bool indexed = false; ///< by event; see `index_letters`
  };
  struct letter {
    std::int64_t delivery = 0;
    std::optional<std::string> cancelled_for;
  };

  void start(transaction& work);
  bool list_queue(transaction& work, queued_events& from, bool& any);
  bool list_letters(transaction& work);
  void add_letters(const pqxx::result& rows);
  std::string in_day() const;
  /// SQL for that time, or for `letters_from` if that is later.
  std::string time_from(std::int64_t ms) const;

  day day_;
  std::optional<day> letters_from_;
  stage stage_ = stage::start;
  uuid next_queued_;
  std::vector<attempt_day> attempt_days_; ///< yet to be read, from the back
  std::optional<std::string> after_key_;
  /// A letter that escaped the survey has ended after this time.
  std::int64_t complete_until_ms_ = 0;

  std::vector<uuid> events_;
  bool any_scheduled_ = false;
  bool any_open_ = false;
  std::optional<letter> example_;
  std::int64_t effort_ = 0;
};

} // namespace postrider::store
