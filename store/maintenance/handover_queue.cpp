#include "store/maintenance/handover_queue.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/error.hpp"
#include "store/maintenance/scheduler.hpp"
#include "store/pg/dialect.hpp"
#include "store/pg/session.hpp"

#include <fmt/core.h>

#include <utility>

namespace postrider::store {

namespace {

constexpr const char* handover_start_sql = R"(
select coalesce(pg_sequence_last_value('postrider.delivery_id'), 0),
       $1 = '' or exists (select from postrider.tenant where id = $1))";

constexpr const char* blocking_nodes_sql = R"(
select coalesce(n.name, p.owner::text)
from postrider.partition p left join postrider.node n on n.id = p.owner
where p.owner is not null and postrider.lease_expiry(p) > now()
union
select n.name from postrider.reservation r join postrider.node n on n.id = r.node
where r.expires_at > now()
  and (r.expires_at <> postrider.until_node_expires()
       or (postrider.lease_of(n.id)).expires_at > now())
union
select owner_name from postrider.source
where owner is not null and expires_at > now()
union
select unnest(postrider.older_nodes('drain_to'))
order by 1)";

constexpr const char* handover_count_sql = R"(
select count(*) from postrider.delivery d
where d.id <= $1::int8 and (d.expires and d.deadline <= now()) is not true
  and ($2 = '' or d.endpoint in (select id from postrider.endpoint
                                 where tenant = $2)))";

constexpr const char* handover_scheduled_sql = R"(
select count(*) from postrider.scheduled_delivery d
where $1 = '' or d.endpoint in (select id from postrider.endpoint
                                where tenant = $1))";

const std::string every_partition_of_queue = citus::per_partition(
    "(select id as partition from postrider.partition) p", "p");

// A page comes from a range of 10,000 ids, so that each partition's index is
// read only that far. This is the end of the next range that has a delivery.
const std::string handover_range_sql = fmt::format(
    R"(
select min(first.id) + 9999
from {}
cross join lateral (
  select d.id from postrider.delivery d
  where d.partition = p.partition and d.id > $1::int8 and d.id <= $2::int8 {}
  order by d.id limit 1) first)",
    every_partition_of_queue, citus::at_home("d", "p"));

const std::string handover_page_sql = fmt::format(
    R"(
select d.id, d.partition, d.endpoint, d.event, d.stream, d.attempts,
       d.max_attempts, d.size, d.sequence, d.stream_order, d.scheduled_as
from {}
cross join lateral (
  select * from postrider.delivery d
  where d.partition = p.partition and d.id > $1::int8 and d.id <= $2::int8 {}
    and (d.expires and d.deadline <= now()) is not true
  offset 0) d
where $3 = '' or d.endpoint in (select id from postrider.endpoint
                                where tenant = $3)
order by d.id limit $4::int4)",
    every_partition_of_queue, citus::at_home("d", "p"));
constexpr int handover_page_rows = 1000;

delivery handover_row(const pqxx::row& from) {
  delivery out;
  out.id = from["id"].as<std::int64_t>();
  out.partition = static_cast<std::uint16_t>(from["partition"].as<int>());
  out.endpoint = from["endpoint"].as<std::int64_t>();
  out.event = id_of(from["event"]);
  out.stream = from["stream"].as<std::int64_t>();
  out.attempts = from["attempts"].as<int>();
  out.max_attempts = from["max_attempts"].as<int>(0);
  out.size = from["size"].as<std::int32_t>();
  out.sequence = from["sequence"].as<std::int64_t>(0);
  out.stream_order = from["stream_order"].as<std::int64_t>(0);
  out.scheduled_as = from["scheduled_as"].as<std::int64_t>(0);
  return out;
}

} // namespace

handover_queue::handover_queue(database where, std::string tenant)
    : link_{std::make_unique<session>(where, "postrider drain")},
      tenant_{std::move(tenant)} {
  // No node may be running to queue what has fallen due.
  for (scheduler due{std::move(where)}; due.release() == scheduler::chunk;) {
  }
  const auto start = link_->run([&](transaction& work) {
    return work.exec_params(handover_start_sql, tenant_);
  });
  if (!start[0][1].as<bool>())
    throw error{error::kind::conflict, "tenant " + tenant_ + " not found"};
  highest_ = start[0][0].as<std::int64_t>();
}

handover_queue::~handover_queue() = default;

std::vector<std::string> handover_queue::blocking_nodes() {
  std::vector<std::string> out;
  for (const auto& row : link_->execute(blocking_nodes_sql))
    out.emplace_back(row[0].c_str());
  return out;
}

std::int64_t handover_queue::count() {
  return link_->run([&](transaction& work) {
    return work.exec_params1(handover_count_sql, highest_, tenant_)[0]
        .as<std::int64_t>();
  });
}

std::int64_t handover_queue::count_scheduled() {
  return link_->run([&](transaction& work) {
    return work.exec_params1(handover_scheduled_sql, tenant_)[0]
        .as<std::int64_t>();
  });
}

std::vector<delivery> handover_queue::next_page() {
  std::vector<delivery> out;
  while (out.empty() && cursor_ < highest_)
    cursor_ = link_->run([&](transaction& work) {
      walk_only(work);
      const auto upto = std::min(
          highest_, work.exec_params1(handover_range_sql, cursor_, highest_)[0]
                        .as<std::int64_t>(highest_));
      for (const auto& row : work.exec_params(handover_page_sql, cursor_, upto,
                                              tenant_, handover_page_rows))
        out.push_back(handover_row(row));
      return out.size() == handover_page_rows ? out.back().id : upto;
    });
  return out;
}

void handover_queue::end(std::span<const ending> ended) {
  link_->run([&](transaction& work) { end_deliveries(work, ended); });
}

} // namespace postrider::store
