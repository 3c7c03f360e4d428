#include "store/maintenance/disk_forecast.hpp"

#include <algorithm>
#include <limits>

namespace postrider::store {

namespace {

using fractional_days =
    std::chrono::duration<double, std::chrono::days::period>;

// With fewer, the size of a table is mostly that of its unfilled pages.
constexpr double fewest_sampled_rows = 1'000;
constexpr double endless_bytes = std::numeric_limits<double>::infinity();
constexpr double unknown_bytes = std::numeric_limits<double>::quiet_NaN();

day today_of(const disk_facts& facts) {
  return std::chrono::floor<std::chrono::days>(facts.now);
}

/// The days made in advance show what a day takes without any row.
struct days_in_advance {
  double all_bytes = 0;
  double empty_bytes = 0;

  days_in_advance(const stored_days& days, day today) {
    for (auto it = days.upper_bound(today); it != days.end(); ++it) {
      const auto bytes = static_cast<double>(it->second.size.bytes);
      empty_bytes = all_bytes == 0 ? bytes : std::min(empty_bytes, bytes);
      all_bytes += bytes;
    }
  }

  double row_bytes(const stored_day& one) const {
    return std::max(0.0, static_cast<double>(one.size.bytes) - empty_bytes);
  }
};

/// Means per day, over `length`.
struct daily_traffic {
  fractional_days length{0};
  double bytes = 0;
  double rows = 0;
  double keyed_rows = 0;
};

/// Leaves out today if there is a whole day without it. Nothing if there is
/// less than an hour.
std::optional<daily_traffic> traffic_of(const disk_facts& facts,
                                        const stored_days& days) {
  if (!facts.traffic_since)
    return std::nullopt;
  const auto today = today_of(facts);
  // Attempts may be kept for less time than events.
  auto first = today;
  while (first > *facts.traffic_since
         && days.contains(first - std::chrono::days{1}))
    first -= std::chrono::days{1};
  const auto since = std::max<disk_facts::moment>(*facts.traffic_since, first);
  const disk_facts::moment until =
      today - since >= std::chrono::days{1} ? today : facts.now;
  if (until - since < std::chrono::hours{1})
    return std::nullopt;
  const days_in_advance ahead{days, today};
  daily_traffic out{.length = until - since};
  for (auto it = days.lower_bound(first); it != days.end() && it->first < until;
       ++it) {
    out.bytes += ahead.row_bytes(it->second) / out.length.count();
    out.rows += it->second.size.rows / out.length.count();
    out.keyed_rows += it->second.size.keyed_rows / out.length.count();
  }
  return out;
}

/// Nothing unless it is enough for a forecast.
std::optional<daily_traffic> event_traffic(const disk_facts& facts) {
  const auto found = traffic_of(facts, facts.events);
  if (found && found->length < std::chrono::days{1}
      && found->rows * found->length.count() < fewest_sampled_rows)
    return std::nullopt;
  return found;
}

disk_forecast unknown_forecast(std::chrono::milliseconds span) {
  return {unknown_bytes, span.count() == 0 ? endless_bytes : unknown_bytes};
}

/// A day is dropped when its last row is `span` old.
double most_days_stored(std::chrono::milliseconds span) {
  return span.count() == 0 ? endless_bytes : fractional_days{span}.count() + 1;
}

/// Even days without rows add up, if none is dropped.
double bytes_of_days(double days, double daily_bytes) {
  return days == endless_bytes ? days : days * daily_bytes;
}

} // namespace

forecast_basis basis_of(const disk_facts& facts) {
  const auto traffic = event_traffic(facts);
  if (!traffic)
    return forecast_basis::none;
  return traffic->length < std::chrono::days{1} ? forecast_basis::hours
                                                : forecast_basis::days;
}

// A day shrinks as its payloads expire. So each age has its own bytes per
// event, taken from the day of that age. Where that is missing or had little
// traffic, those of the next younger age apply.
disk_forecast forecast_events(const disk_facts& facts,
                              std::chrono::milliseconds span) {
  const auto traffic = event_traffic(facts);
  if (!traffic)
    return unknown_forecast(span);
  const auto today = today_of(facts);
  const days_in_advance ahead{facts.events, today};
  disk_forecast out{ahead.empty_bytes + traffic->bytes, ahead.all_bytes};
  auto days_left = most_days_stored(span);
  for (auto which = today;
       days_left > 0 && which >= facts.events.begin()->first;
       which -= std::chrono::days{1}) {
    const auto found = facts.events.find(which);
    const auto enough =
        std::max(fewest_sampled_rows, which == today ? 0 : traffic->rows / 4);
    if (found != facts.events.end() && !found->second.reduced
        && found->second.size.rows >= enough)
      out.daily_bytes = ahead.empty_bytes
                        + ahead.row_bytes(found->second) * traffic->rows
                              / found->second.size.rows;
    const auto share = std::min(days_left, 1.0);
    out.level_bytes += share * out.daily_bytes;
    days_left -= share;
  }
  out.level_bytes += bytes_of_days(days_left, out.daily_bytes);
  return out;
}

disk_forecast forecast_attempts(const disk_facts& facts,
                                std::chrono::milliseconds span) {
  const auto traffic = traffic_of(facts, facts.attempts);
  if (!traffic || !event_traffic(facts))
    return unknown_forecast(span);
  const days_in_advance ahead{facts.attempts, today_of(facts)};
  const auto daily = ahead.empty_bytes + traffic->bytes;
  return {daily,
          ahead.all_bytes + bytes_of_days(most_days_stored(span), daily)};
}

// Keys are deleted one by one, so their table keeps the size that it once had.
disk_forecast forecast_keys(const disk_facts& facts,
                            std::chrono::milliseconds span) {
  const auto traffic = event_traffic(facts);
  if (!traffic)
    return unknown_forecast(span);
  const auto bytes = static_cast<double>(facts.keys.bytes);
  const auto daily = traffic->keyed_rows * bytes
                     / std::max(facts.keys.rows, fewest_sampled_rows);
  if (span.count() == 0)
    return {daily, endless_bytes};
  return {daily, std::max(bytes, daily * fractional_days{span}.count())};
}

} // namespace postrider::store
