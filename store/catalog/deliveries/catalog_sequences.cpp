#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/deliveries/sequences.hpp"
#include "store/catalog/foreign.hpp"
#include "store/catalog/older_node.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace postrider::store {

namespace {

constexpr const char* last_sequence_sql = R"(
select coalesce(pg_sequence_last_value('postrider.delivery_id'), 0)
       + max(sequence_offset)
from postrider.history)";

constexpr const char* last_in_streams_sql = R"(
select e.tenant, e.url, coalesce(
         greatest((select max(c.sequence - c.sequence_offset)
                   from postrider.stream_counter c
                   where c.scope = coalesce(e.group_id, e.id)),
                  (select f.sequence from postrider.stream_floor f
                   where f.scope = coalesce(e.group_id, e.id)))
         + (select max(sequence_offset) from postrider.history), 0) as last
from postrider.endpoint e where e.public_id = $1::uuid)";

constexpr const char* raise_floor_sql = R"(
insert into postrider.stream_floor as f (scope, sequence)
select coalesce(group_id, id),
       $2::int8 - (select max(sequence_offset) from postrider.history)
from postrider.endpoint where public_id = $1::uuid
on conflict (scope) do update set sequence = excluded.sequence
where f.sequence < excluded.sequence)";

std::int64_t read_last_sequence(transaction& work) {
  return work.exec1(last_sequence_sql)[0].as<std::int64_t>();
}

difference sequence_change(std::int64_t before, std::int64_t after) {
  return {fmt::format(R"({{"last":{}}})", before),
          fmt::format(R"({{"last":{}}})", after)};
}

} // namespace

std::int64_t last_sequence(catalog& db) {
  return db.state().link.run(
      [](transaction& work) { return read_last_sequence(work); });
}

std::int64_t raise_sequence(catalog& db, std::int64_t last) {
  return db.state().link.run([&](transaction& work) {
    const auto before = read_last_sequence(work);
    if (before >= last)
      return before;
    require_feature(work, "raised_sequence", "raising the sequence");
    // First, since a rollback does not undo the raise.
    note(work, db.state().by, "sequence.raised", "sequence", "",
         sequence_change(before, last));
    work.exec_params("select postrider.raise_sequence($1::int8)", last);
    return read_last_sequence(work);
  });
}

std::int64_t last_stream_sequence(catalog& db, const uuid& endpoint) {
  return db.state().link.run([&](transaction& work) {
    const auto row =
        work.exec_params1(last_in_streams_sql, to_string(endpoint));
    refuse_foreign(db.state().by, text_of(row["tenant"]));
    return row["last"].as<std::int64_t>();
  });
}

std::int64_t raise_stream_sequence(catalog& db, const uuid& endpoint,
                                   std::int64_t last) {
  return db.state().link.run([&](transaction& work) {
    const auto id = to_string(endpoint);
    const auto row = work.exec_params1(last_in_streams_sql, id);
    const auto tenant = text_of(row["tenant"]);
    refuse_foreign(db.state().by, tenant);
    refuse_broker_change(db.state().by, text_of(row["url"]));
    const auto before = row["last"].as<std::int64_t>();
    if (work.exec_params(raise_floor_sql, id, last).affected_rows() > 0)
      note(work, db.state().by, "endpoint.sequence_raised",
           endpoint_public_id(endpoint), tenant, sequence_change(before, last));
    return std::max(before, last);
  });
}

} // namespace postrider::store
