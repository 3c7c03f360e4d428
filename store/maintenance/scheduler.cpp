#include "store/maintenance/scheduler.hpp"

#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/pg/session.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace postrider::store {

namespace {

// `order by` keeps it on its index, whatever the statistics say.
constexpr const char* next_due_sql = R"(
select ceil(extract(epoch from due_at - now()) * 1000)::int8
from postrider.scheduled_delivery
where due_at >= (select postrider.schedule_floor()) order by due_at limit 1)";

} // namespace

scheduler::scheduler(database where)
    : link_{
        std::make_unique<session>(std::move(where), "postrider scheduler")} {}

scheduler::~scheduler() = default;

std::optional<std::chrono::milliseconds> scheduler::next_due() {
  const auto rows = link_->poll(next_due_sql);
  if (rows.empty())
    return std::nullopt;
  return std::chrono::milliseconds{
      std::max<std::int64_t>(rows[0][0].as<std::int64_t>(), 0)};
}

int scheduler::release() {
  return link_
      ->execute(
          fmt::format("select postrider.release_scheduled({})", chunk))[0][0]
      .as<int>();
}

std::optional<scheduler::deferred_turn> scheduler::release_deferred() {
  // `execute` has no parameters, so the id travels in hexadecimal.
  const auto previous = std::exchange(last_served_, {});
  const std::vector<unsigned char> bytes{previous.begin(), previous.end()};
  const auto row = link_->execute(
      fmt::format("select served, released from postrider.release_deferred("
                  "convert_from(decode('{:02x}', 'hex'), 'UTF8'))",
                  fmt::join(bytes, "")))[0];
  if (row[0].is_null())
    return std::nullopt;
  last_served_ = row[0].c_str();
  return deferred_turn{last_served_, row[1].as<int>()};
}

void scheduler::delete_drained() {
  delete_drained_endpoints(*link_);
}

} // namespace postrider::store
