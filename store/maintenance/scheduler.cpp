#include "store/maintenance/scheduler.hpp"

#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/pg/session.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

// `order by` keeps it on its index, whatever the statistics say.
constexpr const char* next_due_sql = R"(
set local enable_seqscan = off;
select ceil(extract(epoch from due_at - now()) * 1000)::int8
from postrider.scheduled_delivery
where due_at >= (select postrider.schedule_floor()) order by due_at limit 1)";

} // namespace

scheduler::scheduler(database where)
    : link_{
        std::make_unique<session>(std::move(where), "postrider scheduler")} {}

scheduler::~scheduler() = default;

std::optional<std::chrono::milliseconds> scheduler::next_due() {
  const auto rows = link_->execute(next_due_sql);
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

void scheduler::delete_drained() {
  delete_drained_endpoints(*link_);
}

} // namespace postrider::store
