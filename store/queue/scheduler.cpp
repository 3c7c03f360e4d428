#include "store/queue/scheduler.hpp"

#include "store/pg/session.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

// `order by` keeps both on their indexes, whatever the statistics say.
constexpr const char* outlook_sql = R"(
set local enable_seqscan = off;
select (select ceil(extract(epoch from due_at - now()) * 1000)::int8
        from postrider.scheduled_delivery order by due_at limit 1),
       (select deadline <= now() from postrider.delivery
        where expires order by deadline limit 1))";

int run_chunk(session& link, const char* function) {
  return link
      .execute(fmt::format("select postrider.{}({})", function,
                           scheduler::chunk))[0][0]
      .as<int>();
}

} // namespace

scheduler::scheduler(database where)
    : link_{
        std::make_unique<session>(std::move(where), "postrider scheduler")} {}

scheduler::~scheduler() = default;

scheduler::outlook scheduler::look() {
  const auto rows = link_->execute(outlook_sql);
  outlook out;
  if (!rows[0][0].is_null())
    out.next_due = std::chrono::milliseconds{
        std::max<std::int64_t>(rows[0][0].as<std::int64_t>(), 0)};
  out.has_expired = rows[0][1].as<bool>(false);
  return out;
}

int scheduler::release() {
  return run_chunk(*link_, "release_scheduled");
}

int scheduler::expire() {
  return run_chunk(*link_, "expire_deliveries");
}

} // namespace postrider::store
