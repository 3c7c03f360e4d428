#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/dead_letters.hpp"
#include "store/catalog/deliveries/matching_days.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace postrider::store {

/// Leaves out what a replay has made anew since: the new delivery stands for
/// it. `attempt` is what the statement calls the final attempt.
std::string not_replayed(std::string_view attempt);

/// Leaves out an end after which the delivery was retried and ended again.
/// `since` is SQL for a time before that end.
std::string last_end(std::string_view attempt, std::string_view since = {});

/// The condition of a statement over final attempts, called `a`, that are
/// dead letters: the delivery failed, and was neither put back nor replayed.
class dead_letter_query {
public:
  explicit dead_letter_query(const dead_letter_filter& filter);

  /// When the latest `most` matching failures begin, of any event type and even
  /// if they were sent again. Nothing if there are no more than that.
  static std::optional<time_ms>
  start_of_latest(transaction& work, dead_letter_filter filter, int most);

  const std::string& condition() const { return condition_; }
  /// One more parameter, as it stands in the statement.
  std::string bind(std::string value);
  pqxx::result run(transaction& work, const std::string& sql) const;
  /// The same for a statement that examines all of them, and has no parameters
  /// of its own. It reads only the days that they need.
  pqxx::result run_on_all(transaction& work, const std::string& sql) const;

private:
  wanted_attempts wanted_;
  std::string ended_; ///< `condition_` without the costly lookups
  std::string condition_;
  std::vector<std::string> values_;
  std::vector<std::string> ended_values_;
};

} // namespace postrider::store
