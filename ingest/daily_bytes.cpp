#include "ingest/daily_bytes.hpp"

#include <algorithm>
#include <utility>

namespace postrider::quota_use {

using status = ingest_result::status;

counted count_all(daily_intake& days, daily_intake& months,
                  std::vector<new_event> events) {
  counted out;
  const auto now = daily_intake::time_point::clock::now();
  for (auto& event : events) {
    if (event.rule != batch_rule::independent
        && out.taken.size() < out.results.size()) {
      out.results.emplace_back().what = status::deferred;
      continue;
    }
    const auto bytes = std::ssize(event.payload);
    const auto got = days.take(event.tenant, bytes, now);
    auto& result = out.results.emplace_back();
    if (!got.granted) {
      result.what = status::over_quota;
      result.wait = got.next_in;
      continue;
    }
    const auto month = months.take(event.tenant, 1, now);
    if (!month.granted) {
      if (got.counted)
        days.give_back(event.tenant, bytes);
      result.what = status::over_quota;
      result.wait = month.next_in;
      result.monthly = true;
      continue;
    }
    out.portions.push_back(
        {event.tenant, got.counted ? bytes : 0, month.counted});
    out.taken.push_back(std::move(event));
  }
  return out;
}

void give_back(daily_intake& days, daily_intake& months,
               const std::vector<portion>& portions,
               const ingest_answer& said) {
  for (std::size_t i = 0; i < portions.size(); ++i) {
    if (said.what == ingest_status::stored
        && said.results[i].what == status::accepted)
      continue;
    if (portions[i].bytes > 0)
      days.give_back(portions[i].tenant, portions[i].bytes);
    if (portions[i].monthly)
      months.give_back(portions[i].tenant, 1);
  }
}

void merge(std::vector<ingest_result>& all, std::vector<ingest_result> stored) {
  auto next = stored.begin();
  for (auto& one : all)
    if (one.what == status::accepted)
      one = std::move(*next++);
}

} // namespace postrider::quota_use
