#include "store/queue/day_set.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace postrider::store {

namespace {

constexpr std::string_view days_marker = "/*days: ";
constexpr std::string_view event_days_marker = "/*event days: ";

std::string date_literal(std::chrono::sys_days day) {
  const std::chrono::year_month_day date{day};
  return fmt::format("{:04}-{:02}-{:02}", int{date.year()},
                     unsigned{date.month()}, unsigned{date.day()});
}

} // namespace

day_set day_set::none() {
  day_set out;
  out.periods_.clear();
  return out;
}

day_set day_set::between(std::optional<moment> from,
                         std::optional<moment> until) {
  day_set out;
  auto& only = out.periods_.front();
  only = {from.value_or(only.from), until.value_or(only.until)};
  return only.from < only.until ? out : none();
}

day_set& day_set::operator|=(const day_set& other) {
  return *this = *this | other;
}

day_set day_set::operator|(const day_set& other) const {
  std::vector<period> all(periods_.size() + other.periods_.size());
  std::ranges::merge(periods_, other.periods_, all.begin(), {}, &period::from,
                     &period::from);
  auto out = none();
  for (const auto& one : all)
    if (out.empty() || out.periods_.back().until < one.from)
      out.periods_.push_back(one);
    else if (out.periods_.back().until < one.until)
      out.periods_.back().until = one.until;
  return out;
}

day_set day_set::operator&(const day_set& other) const {
  auto out = none();
  for (const auto& mine : periods_)
    for (const auto& theirs : other.periods_)
      if (const period both{std::max(mine.from, theirs.from),
                            std::min(mine.until, theirs.until)};
          both.from < both.until)
        out.periods_.push_back(both);
  return out;
}

std::optional<day_set::moment> day_set::end_of_oldest(int count) const {
  if (empty() || periods_.front().from == moment::min())
    return std::nullopt;
  return periods_.front().from + std::chrono::days{count};
}

std::optional<day_set::moment> day_set::start_of_newest(int count) const {
  using std::chrono::days;
  days left{count};
  for (auto one = periods_.rbegin(); one != periods_.rend(); ++one) {
    if (one->from == moment::min() || one->until == moment::max())
      break;
    const auto end = std::chrono::ceil<days>(one->until);
    const auto length = end - std::chrono::floor<days>(one->from);
    if (left < length)
      return end - left;
    left -= length;
  }
  return std::nullopt;
}

std::string day_set::literal() const {
  using std::chrono::days;
  std::string out;
  for (const auto& [from, until] : periods_)
    out += fmt::format(
        "{}[{},{})", out.empty() ? "" : ",",
        from == moment::min() ? ""
                              : date_literal(std::chrono::floor<days>(from)),
        until == moment::max() ? ""
                               : date_literal(std::chrono::ceil<days>(until)));
  return "{" + out + "}";
}

// The bounds are immutable, so the planner leaves the other days out. The test
// for null is never true, but keeps it from using the column's index for this.
std::string day_set::replace(std::string_view sql, std::string_view marker,
                             std::string_view bound) const {
  using std::chrono::seconds;
  const auto condition = [&](std::string_view column) {
    auto out = fmt::format("and ({} is null", column);
    const auto add = [&](std::string_view relation, seconds time) {
      out += fmt::format(" and {} {} {}", column, relation,
                         fmt::format(fmt::runtime(bound), time.count()));
    };
    for (const auto& [from, until] : periods_) {
      out += " or true";
      if (from != moment::min())
        add(">=", std::chrono::floor<seconds>(from.time_since_epoch()));
      if (until != moment::max())
        add("<", std::chrono::ceil<seconds>(until.time_since_epoch()));
    }
    return out + ")";
  };
  std::string out;
  while (*this != day_set{} && sql.find(marker) != sql.npos) {
    const auto start = sql.find(marker);
    const auto column = start + marker.size();
    const auto end = sql.find(" */", column);
    out.append(sql.substr(0, start))
        .append(condition(sql.substr(column, end - column)));
    sql.remove_prefix(end + 3);
  }
  return out.append(sql);
}

std::string day_set::narrow(std::string_view sql) const {
  return replace(sql, days_marker, "to_timestamp({})");
}

std::string day_set::narrow_events(std::string_view sql) const {
  return replace(sql, event_days_marker, "postrider.uuid_at(to_timestamp({}))");
}

std::string day_set::narrow_with_events(std::string_view sql) const {
  auto wider = none();
  for (const auto& [from, until] : periods_)
    wider |= between(from == moment::min() ? from : from - std::chrono::days{1},
                     until);
  return wider.narrow_events(narrow(sql));
}

bool day_set::has_marker(std::string_view sql) {
  return sql.find(days_marker) != sql.npos;
}

} // namespace postrider::store
