#include "store/bench/aged_database.hpp"

#include "core/crypto/signature.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/migrate/migrator.hpp"
#include "store/pg/session.hpp"

#include <fmt/format.h>

#include <cstdio>

namespace postrider::store {

namespace {

// The unknown delivery has an unused id, and its event is not stored. The old
// ones are from the middle of the first whole day. In a small history a block
// of ids spans hours, and near midnight a lookup would read a second day.
constexpr const char* aged_samples_sql = R"(
with packed as not materialized (
  select at, deliveries[1] as id, partition, events[1] as event from success
  where endpoint = {0} and at > {1}
), old as (select * from packed order by at limit 1)
(select 'recent', id, partition, event from packed order by at desc limit 1)
union all
select 'old', id, partition, event from old
union all
(select 'failed', delivery, partition, event from attempt
 where endpoint = {0} and outcome <> 'succeeded' and reason = 'exhausted'
   and at > {1}
 order by at limit 1)
union all
select 'unknown', id + 2, partition,
       (left(event::text, 24) || '000000000000')::uuid
from old)";

// The span of the expired keys stands in for their count, which would be slow.
constexpr const char* expired_left_sql = R"(
select (select count(*) from pg_class
        where relnamespace = 'postrider'::regnamespace and relkind = 'r'
          and relname ~ '^(event|attempt|success)_[0-9]{{8}}$'
          and right(relname, 8) < '{}' and relname <> '{}'),
       coalesce(1 + epoch_ms(max(created_at)) - epoch_ms(min(created_at)), 0)
from event_key where created_at < now() - interval '{} days')";

constexpr const char* plain_tables_sql = R"(
select oid::regclass from pg_class
where relnamespace = 'postrider'::regnamespace and relkind = 'r')";

std::unique_ptr<session> patient_session(const std::string& url,
                                         const char* name = "postrider bench") {
  database where{url};
  where.statement_timeout = std::chrono::hours{12};
  return std::make_unique<session>(where, name);
}

} // namespace

aged_database::aged_database(const std::string& server_url,
                             const history_plan& plan,
                             const std::string& receiver_url,
                             const std::string& secret_key,
                             const std::function<void()>& check)
    : plan_{plan},
      url_{server_url + "&dbname=" + plan.name},
      link_{patient_session(url_)},
      holder_{patient_session(url_)} {
  fmt::print(stderr, "{}: writing {} events\n", plan.name,
             plan.days * plan.daily_events);
  const auto server = patient_session(server_url);
  server->execute("drop database if exists " + plan.name);
  server->execute("create database " + plan.name);
  // A parallel worker's pages would not be counted.
  server->execute(fmt::format(
      "alter database {} set max_parallel_workers_per_gather = 0", plan.name));
  migrator{url_}.up();
  link_->execute("set search_path = postrider, pg_temp; set work_mem = '64MB'");
  add_endpoints(receiver_url, secret_key);
  write_history(*link_, plan, check);
  for (const auto& table : link_->execute(plain_tables_sql))
    link_->execute(fmt::format("alter table {} set (autovacuum_enabled = off)",
                               table[0].c_str()));
  link_->execute("vacuum (analyze)");
  const auto names = link_->execute(
      fmt::format("select to_char(utc_day() - {0} + 1, 'YYYYMMDD'), "
                  "partition_name('event', utc_day() - {0})",
                  plan.dead_letter_day()));
  first_day_ = names[0][0].c_str();
  dead_letter_table_ = names[0][1].c_str();
}

aged_database::~aged_database() = default;

void aged_database::add_endpoints(const std::string& receiver_url,
                                  const std::string& secret_key) {
  const auto tenants = link_->execute(
      fmt::format("insert into tenant (id) values ('{}'), ('{}') union all "
                  "select 't' || generate_series(1, {}) returning id",
                  busy_tenant, idle_tenant, plan_.tenants - 2));
  catalog endpoints{url_ + "&options=-csynchronous_commit%3Doff"};
  endpoints.use_secret_key(secret_key);
  endpoint_fields fields;
  fields.url = receiver_url;
  fields.types = {event_type};
  fields.retry = "50ms attempts=2";
  const auto key = *signing_key::from_bytes(random_bytes(32));
  for (const auto& tenant : tenants)
    create_endpoint(endpoints, tenant[0].c_str(), "main", fields, {key});
  fields.types = {"order.held"};
  create_endpoint(endpoints, busy_tenant, "paused", fields, {key});
  link_->execute("insert into endpoint_health (endpoint, partition, paused, "
                 "paused_at) select id, partition, true, now() - interval "
                 "'24 h' from endpoint where uid = 'paused'");
  endpoint_ = number(fmt::format(
      "select id from endpoint where tenant = '{}' and uid = 'main'",
      busy_tenant));
}

std::int64_t aged_database::number(const std::string& sql) {
  return link_->execute(sql)[0][0].as<std::int64_t>();
}

history_samples aged_database::samples() {
  history_samples all;
  const auto midday = fmt::format(
      "(utc_day() - {} + time '10:00') at time zone 'UTC'", plan_.days - 1);
  for (const auto& row :
       link_->execute(fmt::format(aged_samples_sql, endpoint_, midday)))
    all.deliveries.push_back({row[0].c_str(), row[1].as<std::int64_t>(),
                              static_cast<std::uint16_t>(row[2].as<int>()),
                              parse_uuid(row[3].c_str()).value()});
  const auto rest = link_->execute(
      fmt::format("select public_id, rfc3339(now() - interval '12 h'), "
                  "rfc3339(now() - interval '{} days' + interval '12 h') "
                  "from operation where tenant = '{}' order by id desc limit 1",
                  plan_.days, busy_tenant));
  all.operation = parse_uuid(rest.at(0)[0].c_str()).value();
  all.recent_time = rest[0][1].c_str();
  all.old_time = rest[0][2].c_str();
  return all;
}

expired_rows aged_database::expired_left() {
  const auto left = link_->execute(fmt::format(
      expired_left_sql, first_day_, dead_letter_table_, plan_.kept_days));
  return {left[0][0].as<std::int64_t>(), left[0][1].as<std::int64_t>()};
}

old_keys aged_database::keys_older_than(int days) {
  const auto found = link_->execute(
      fmt::format("select count(*), min(created_at), max(created_at) from "
                  "event_key where created_at < now() - interval '{} days'",
                  days));
  return {found[0][0].as<std::int64_t>(), found[0][1].c_str(),
          found[0][2].c_str()};
}

bool aged_database::has_key_created_at(const std::string& time) {
  return number(fmt::format(
             "select count(*) from event_key where created_at = '{}'", time))
         > 0;
}

std::int64_t aged_database::dead_letter_day_bytes() {
  return number(fmt::format(
      "select greatest(pg_total_relation_size(to_regclass('{}')) - 65536, 0)",
      dead_letter_table_));
}

void aged_database::publish(std::int64_t events) {
  link_->execute(fmt::format(
      "select count(*) from publish_many(array_fill('{0}'::text, '{{{2}}}'), "
      "array_fill('{1}'::text, '{{{2}}}'), array_fill('1'::bytea, '{{{2}}}'))",
      busy_tenant, event_type, events));
}

std::int64_t aged_database::first_open() {
  const auto found = link_->execute(
      fmt::format("select least((select min(id + 0) from delivery "
                  "              where endpoint = {0} and id + 0 > {1}), "
                  "             (select min(id + 0) from scheduled_delivery "
                  "              where endpoint = {0})), "
                  "       pg_sequence_last_value('delivery_id')",
                  endpoint_, drained_));
  if (!found[0][0].is_null())
    return found[0][0].as<std::int64_t>();
  drained_ = found[0][1].as<std::int64_t>();
  return 0;
}

void aged_database::hold_snapshot() {
  holder_->execute("begin isolation level repeatable read; select 1");
}

void aged_database::hold_write_transaction() {
  holder_->execute("begin; select pg_current_xact_id()");
}

void aged_database::end_held_transaction() {
  holder_->execute("commit");
}

void aged_database::vacuum() {
  for (const auto& table : link_->execute(
           fmt::format("{} and not relispartition", plain_tables_sql)))
    link_->execute(
        fmt::format("vacuum (index_cleanup on) {}", table[0].c_str()));
}

sql_caller::sql_caller(const std::string& url)
    : link_{patient_session(url, "postrider producer")} {}

sql_caller::~sql_caller() = default;

void sql_caller::call(const std::string& function) {
  link_->execute("select * from postrider." + function);
}

} // namespace postrider::store
