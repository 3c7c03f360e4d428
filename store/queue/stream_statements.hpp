#pragma once

#include "store/pg/pg.hpp"

// Reads for strict streams, by the index delivery_blockers.

namespace postrider::store::statements {

/// For each endpoint, the members of its streams that have a delivery that can
/// block one. Without failures there are none, and no row needs a lookup.
inline constexpr pg::statement blocking_members{"blocking_members", R"(
select w.endpoint, m.member
from unnest($1::int8[]) as w(endpoint)
cross join lateral postrider.strict_members(w.endpoint) as m
cross join lateral (
  select from postrider.delivery d
  where -d.endpoint = -m.member and d.due_at is not null
    and d.overtaken is null limit 1) some_row)"};

/// The latest such delivery before a position, and whether it is due.
inline constexpr pg::statement blockers{"blockers", R"(
select w.id, b.place, b.id, b.due_at <= now()
from unnest($1::int8[], $2::int8[], $3::int8[], $4::int8[])
       as w(id, member, stream, place)
cross join lateral (
  select coalesce(d.stream_order, d.id * 16384) as place, d.id, d.due_at
  from postrider.delivery d
  where -d.endpoint = -w.member and d.stream = w.stream
    and coalesce(d.stream_order, d.id * 16384) < w.place
    and d.due_at is not null and d.overtaken is null
  order by 1 desc limit 1) b)"};

inline constexpr pg::statement number_deliveries{"number_deliveries", R"(
select * from postrider.number_deliveries($1::int2[], $2::int8[], $3::int8[],
                                          $4::int8[]))"};

} // namespace postrider::store::statements
