#pragma once

#include "store/pg/dialect.hpp"
#include "store/pg/pg.hpp"

#include <fmt/core.h>

#include <string>

// Reads for strict streams, by the index delivery_blockers.

namespace postrider::store::statements {

/// For each endpoint, the members of its streams that have a delivery that can
/// block one. Without failures there are none, and no row needs a lookup.
inline constexpr const char* blocking_members_from = R"((
  select u.asked, m.member as endpoint /*citus: , e.partition */
  from unnest($1::int8[]) as u(asked)
  cross join lateral postrider.strict_members(u.asked) as m
  /*citus: join postrider.endpoint e on e.id = m.member */) w)";
inline const std::string blocking_members_sql = fmt::format(
    R"(
select w.asked, w.endpoint
from {}
cross join lateral (
  select 1 from postrider.delivery d
  where -d.endpoint = -w.endpoint and d.due_at is not null
    and d.overtaken is null {}
  limit 1) some_row)",
    citus::per_endpoint(blocking_members_from, "w"), citus::at_home("d", "w"));
inline const pg::statement blocking_members{"blocking_members",
                                            blocking_members_sql.c_str()};

/// The latest such delivery before a position, and whether it is due.
inline constexpr const char* blockers_from = R"((
  select u.* /*citus: , e.partition */
  from unnest($1::int8[], $2::int8[], $3::int8[], $4::int8[])
         as u(id, endpoint, stream, place)
  /*citus: join postrider.endpoint e on e.id = u.endpoint */) w)";
inline const std::string blockers_sql = fmt::format(
    R"(
select w.id, b.place, b.id, b.due_at <= now()
from {}
cross join lateral (
  select postrider.stream_position(d.stream_order, d.id) as place, d.id, d.due_at
  from postrider.delivery d
  where -d.endpoint = -w.endpoint and d.stream = w.stream
    and postrider.stream_position(d.stream_order, d.id) < w.place
    and d.due_at is not null and d.overtaken is null {}
  order by 1 desc limit 1) b)",
    citus::per_endpoint(blockers_from, "w"), citus::at_home("d", "w"));
inline const pg::statement blockers{"blockers", blockers_sql.c_str()};

inline constexpr pg::statement number_deliveries{"number_deliveries", R"(
select * from postrider.number_in_order($1::int2[], $2::int8[], $3::int8[],
                                        $4::int8[], $5::int8[], $6::int8))"};

inline constexpr pg::statement sequence_offsets{"sequence_offsets", R"(
select id, postrider.sequence_offset(home, id, 'infinity')
from unnest($1::int2[], $2::int8[]) as w(home, id))"};

} // namespace postrider::store::statements
