#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::store {

/// The times that a statement has to read of a table with daily partitions.
/// Without this limit, PostgreSQL plans, locks and probes every day, so the
/// statement costs more as the history grows.
///
/// A statement has the comment `/*days: COLUMN */` among the conditions of each
/// scan of `attempt` or `success`, where COLUMN is that scan's `at`. A scan of
/// `event` has `/*event days: COLUMN */` with its `id`.
class day_set {
public:
  using moment = std::chrono::sys_time<std::chrono::milliseconds>;

  /// Every day.
  day_set() = default;
  static day_set none();
  /// From `from` to before `until`; what is left out is unlimited.
  static day_set between(std::optional<moment> from,
                         std::optional<moment> until);

  day_set& operator|=(const day_set& other);
  day_set operator|(const day_set& other) const;
  day_set operator&(const day_set& other) const;
  bool operator==(const day_set&) const = default;

  bool empty() const { return periods_.empty(); }
  /// `count` days after its beginning, if it has one.
  std::optional<moment> end_of_oldest(int count) const;
  /// When its newest `count` days begin. Nothing if it has no more than that,
  /// or if they reach a period without a beginning or an end.
  std::optional<moment> start_of_newest(int count) const;

  /// A `datemultirange` of the days that it touches.
  std::string literal() const;

  /// `sql` with each marker `days` replaced by a condition that starts with
  /// `and`. Times are rounded outward to seconds.
  std::string narrow(std::string_view sql) const;
  /// The same for the marker `event days`.
  std::string narrow_events(std::string_view sql) const;
  /// For a statement that finds attempts and then looks up their events, most
  /// of which are from the same day or the one before; see `event_fits_type`.
  std::string narrow_with_events(std::string_view sql) const;
  static bool has_marker(std::string_view sql);

private:
  struct period {
    moment from = moment::min();
    moment until = moment::max();

    bool operator==(const period&) const = default;
  };

  std::string replace(std::string_view sql, std::string_view marker,
                      std::string_view bound) const;

  /// Ascending, with gaps between them.
  std::vector<period> periods_ = std::vector<period>(1);
};

} // namespace postrider::store
