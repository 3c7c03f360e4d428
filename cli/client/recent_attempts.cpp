#include "cli/client/recent_attempts.hpp"

#include "api/common/rfc3339.hpp"
#include "cli/client/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr auto overlap = 5s;
constexpr std::size_t most = 2'500;

std::string with(const std::string& query, const std::string& more) {
  return fmt::format("/v1/attempts{}{}{}", query, query.empty() ? '?' : '&',
                     more);
}

} // namespace

recent_attempts::recent_attempts(api_session& api, std::string query,
                                 std::string history_query, std::size_t first)
    : api_{api},
      query_{std::move(query)},
      history_query_{std::move(history_query)},
      first_{first} {}

recent_attempts::look recent_attempts::next() {
  look out;
  const auto take = [&](std::string_view row) {
    const auto ended = api::parse_rfc3339(json_member(row, "ended_at"));
    if (!ended || !seen_.emplace(json_member(row, "id"), *ended).second)
      return;
    newest_ = std::max(newest_, *ended);
    out.rows.emplace_back(row);
  };
  const auto take_recent = [&] {
    return api_.each(
        newest_ == time{}
            ? "/v1/attempts" + query_
            : with(query_, "since=" + api::to_rfc3339(newest_ - overlap)),
        most, take);
  };
  if (begun_) {
    out.cut = take_recent();
  } else {
    begun_ = true;
    // What the next look would find again is history, not news.
    api_.each("/v1/attempts" + query_, 1, take);
    if (newest_ != time{})
      take_recent();
    out.rows.clear();
    if (first_ > 0)
      api_.each("/v1/attempts" + history_query_, first_,
                [&](std::string_view row) {
                  seen_.erase(json_member(row, "id"));
                  take(row);
                });
  }
  std::reverse(out.rows.begin(), out.rows.end());
  std::erase_if(seen_, [&](const auto& one) {
    return one.second < newest_ - 2 * overlap;
  });
  return out;
}

} // namespace postrider::app
