#include "store/sources/write_back/row_purge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::store {

std::vector<std::string> row_purge::problems() {
  std::vector<std::string> out;
  if (table_.published_before(retain_).empty())
    out.emplace_back("retain needs the time at which a row was marked; name a "
                     "timestamp column in columns.published_at");
  table_.check_statement(
      "DELETE", "delete from " + table_.layout().table + " where false", out);
  return out;
}

std::optional<std::string> row_purge::step() {
  using namespace std::chrono_literals;
  using clock = std::chrono::steady_clock;
  const auto began = clock::now();
  if (began < next_at_)
    return std::nullopt;
  try {
    delete_batch();
  } catch (const error& failure) {
    table_.database().end_change(false); // throws if the connection is lost
    expired_.clear();
    next_at_ = clock::now() + 10min;
    return std::string{"cannot delete the rows older than retain; retrying in "
                       "10 minutes: "}
           + failure.what();
  }
  const auto now = clock::now();
  next_at_ = has_more_ || !expired_.empty()
                 ? now + 4 * (now - began)
                 : now
                       + std::min<clock::duration>(retain_,
                                                   1min + 100 * (now - began));
  return std::nullopt;
}

void row_purge::delete_batch() {
  // Without an index each search reads the table, so one serves many batches.
  constexpr std::size_t per_search = 50'000;
  constexpr std::size_t per_batch = 1000;
  auto& database = table_.database();
  const auto is_expired = table_.published_before(retain_);
  if (expired_.empty()) {
    database.select(
        fmt::format("select {} from {} where {} limit {}", table_.id().value,
                    table_.layout().table, is_expired, per_search),
        outbox_statement_timeout, [&](sql_row row) {
          expired_.push_back(row_with_id(table_.id(), row[0].value_or("")).id);
        });
    has_more_ = expired_.size() == per_search;
  }
  const auto batch =
      std::span{expired_}.last(std::min(per_batch, expired_.size()));
  if (batch.empty())
    return;
  // A mark may have been cleared since. `case` keeps the planner on the ids.
  const auto deleted = database.begin_change(fmt::format(
      "{} where {} and case when {} then 1 else 0 end = 1",
      table_.layout().delete_by_id, table_.id_condition(batch), is_expired));
  database.end_change(true);
  has_more_ = has_more_ && deleted > 0;
  expired_.resize(expired_.size() - batch.size());
}

} // namespace postrider::store
