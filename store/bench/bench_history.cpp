#include "store/bench/bench_history.hpp"

#include "store/error.hpp"
#include "store/pg/session.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::store {

namespace {

// For each daily table: the name of its copy, and the statements that fill and
// attach it. A partition key is a time or a UUIDv7. The check constraint spares
// the attach a scan.
constexpr const char* plan_copies_sql = R"(
with span as (
  select (now() at time zone 'UTC')::date as today,
         date_trunc('day', now(), 'UTC') - $1::int * interval '24 h' as start
), daily as (
  select p.partrelid::regclass as parent, k.attname as key,
         'postrider.' || postrider.partition_name(c.relname, today) as source,
         'postrider.' || postrider.partition_name(c.relname, today - $1::int)
           as copy,
         case when is_id then postrider.uuid_at(start)::text
              else start::text end as low,
         case when is_id then postrider.uuid_at(start + '24 h')::text
              else (start + '24 h')::text end as high
  from span, pg_partitioned_table p
  join pg_class c on c.oid = p.partrelid
  join pg_attribute k on k.attrelid = c.oid and k.attnum = p.partattrs[0]
  cross join lateral (select k.atttypid = 'uuid'::regtype as is_id) as kind
  where c.relnamespace = 'postrider'::regnamespace
)
select copy,
  format('create table %1$s (like %2$s including all,
                             check (%3$I >= %4$L and %3$I < %5$L));
          insert into %1$s (%6$s) select %7$s from %2$s',
         copy, source, key, low, high, names, shifted),
  format('alter table %s attach partition %s for values from (%L) to (%L)',
         parent, copy, low, high)
from daily, lateral (
  select string_agg(quote_ident(attname), ', ') as names,
         string_agg(format(case
           when atttypid = 'timestamptz'::regtype
             then '%I - %s * interval ''24 h'''
           when attname = key then
             '(lpad(to_hex((''x'' || left(replace(%1$I::text, ''-'', ''''), 12))
                           ::bit(48)::int8 - %2$s * 86400000::int8), 12, ''0'')
               || substr(%1$I::text, 14))::uuid'
           else '%I' end, attname, $1::int), ', ') as shifted
  from pg_attribute
  where attrelid = parent and attnum > 0 and not attisdropped
    and attgenerated = '') as columns
where to_regclass(source) is not null)";

constexpr const char* add_old_keys_sql = R"(
insert into postrider.event_key (tenant, key, event, fingerprint, created_at)
select $1, id::text, id, sha256(uuid_send(id)),
       now() + ($4::float8 * n / $2::int8 - $3::int8) * interval '1 ms'
from (select n, gen_random_uuid() as id
      from generate_series(1, $2::int8) as n) as given)";

std::int64_t select_number(session& link, const std::string& sql) {
  return link.execute(sql)[0][0].as<std::int64_t>();
}

} // namespace

bench_history::bench_history(const std::string& url) {
  database where{url};
  where.statement_timeout = std::chrono::minutes{10};
  link_ = std::make_unique<session>(where, "postrider bench");
}

bench_history::~bench_history() {
  try {
    for (const auto& one : copies_)
      if (!one.attach_sql.empty())
        link_->execute("drop table if exists " + one.table);
  } catch (const std::exception& fault) {
    fmt::print(stderr, "cannot drop the benchmark's old days: {}\n",
               fault.what());
  }
}

void bench_history::copy_today(int age) {
  const auto plans = link_->run([&](transaction& work) {
    return work.exec_params(plan_copies_sql, age);
  });
  for (const auto& plan : plans) {
    link_->execute(plan[1].c_str());
    copies_.push_back({age, plan[0].c_str(), plan[2].c_str()});
  }
}

void bench_history::attach_oldest() {
  int oldest = 0;
  for (const auto& one : copies_)
    if (!one.attach_sql.empty())
      oldest = std::max(oldest, one.age);
  for (auto& one : copies_)
    if (one.age == oldest && !one.attach_sql.empty()) {
      link_->execute(one.attach_sql);
      one.attach_sql.clear();
    }
}

std::vector<std::string> bench_history::tables_left() {
  return link_->run([&](transaction& work) {
    std::vector<std::string> left;
    for (const auto& one : copies_)
      if (!work.exec_params1("select to_regclass($1)", one.table)[0].is_null())
        left.push_back(one.table);
    return left;
  });
}

void bench_history::add_keys(const std::string& tenant, std::uint64_t count,
                             std::chrono::milliseconds age,
                             std::chrono::milliseconds span) {
  link_->run([&](transaction& work) {
    work.exec_params0(add_old_keys_sql, tenant, count, age.count(),
                      span.count());
  });
}

std::int64_t bench_history::keys_left(const std::string& tenant) {
  return link_->run([&](transaction& work) {
    return work
        .exec_params1(
            "select count(*) from postrider.event_key where tenant = $1",
            tenant)[0]
        .as<std::int64_t>();
  });
}

std::int64_t bench_history::history_bytes() {
  return select_number(*link_, R"(
    select sum(pg_total_relation_size(oid))::int8 from pg_class
    where relnamespace = 'postrider'::regnamespace and relispartition
      and relkind = 'r')");
}

std::int64_t bench_history::queue_bytes() {
  return select_number(*link_,
                       "select pg_total_relation_size('postrider.delivery')");
}

std::int64_t bench_history::pending() {
  return select_number(*link_, "select count(*) from postrider.delivery");
}

} // namespace postrider::store
