#include "store/bench/bench_outbox.hpp"

#include "store/error.hpp"
#include "store/pg/session.hpp"

#include <fmt/format.h>

#include <chrono>
#include <thread>
#include <vector>

namespace postrider::store {

namespace {

constexpr const char* create_outbox_sql = R"(
create schema outbox;
create table outbox.outbox (
  id uuid primary key,
  event_name varchar(255) not null,
  routing_key varchar(255) not null,
  stream text not null,
  envelope jsonb not null,
  occurred_at timestamptz not null,
  published_at timestamptz,
  attempts int not null default 0);
create index on outbox.outbox (occurred_at) where published_at is null;
create publication bench for table outbox.outbox with (publish = 'insert'))";

// The ids are UUIDv7 that increase with n, so they break ties in time.
constexpr const char* generated_events_sql = R"(
with given as (
  select n, (n % $3::bigint)::text as stream, $4::text as type,
         $5::text || lpad(n::text, $6::int, '0') || $7::text
           || repeat('0', $8::int) || $9::text as payload,
         (lpad(to_hex(floor(extract(epoch from now()) * 1000)::bigint), 12, '0')
          || '70008000' || lpad(to_hex(n), 12, '0'))::uuid as id
  from generate_series($1::bigint, $1::bigint + $2::bigint - 1) as n)
)";

constexpr const char* insert_relay_rows_sql = R"(
insert into outbox.outbox (id, event_name, routing_key, stream, envelope,
                           occurred_at)
select id, type, type, stream, payload::jsonb, clock_timestamp() from given)";

constexpr const char* insert_peer_rows_sql = R"(
insert into outbox.outbox (id, aggregate_type, aggregate_id, message_type,
                           concurrency, payload)
select id, 'order', stream, type, 'parallel', payload::jsonb from given)";

constexpr const char* publish_events_sql = R"(
select count(*)
from (select array_agg($10::text) as tenants, array_agg(type) as types,
             array_agg(convert_to(payload, 'UTF8') order by n) as payloads,
             array_agg(stream order by n) as streams
      from given) as batch,
     postrider.publish_many(tenants, types, payloads,
                             ordering_keys => streams))";

template <class... Extra>
void write_events(session& link, const char* statement,
                  const bench_outbox::events& rows, const Extra&... extra) {
  const auto& payload = rows.payload;
  link.run([&](transaction& work) {
    work.exec_params(std::string{generated_events_sql} + statement, rows.first,
                     rows.count, rows.streams, rows.type, payload.before_number,
                     payload.number_digits, payload.before_moment,
                     payload.moment_digits, payload.rest, extra...);
  });
}

std::unique_ptr<session> outbox_session(const std::string& url) {
  database where{url};
  where.statement_timeout = std::chrono::minutes{10};
  return std::make_unique<session>(where, "postrider bench");
}

} // namespace

bench_outbox::bench_outbox(const std::string& engine_url)
    : url_{engine_url.substr(0, engine_url.rfind('/', engine_url.find('?')))
           + "/application" + engine_url.substr(engine_url.find('?'))},
      engine_{outbox_session(engine_url)},
      application_{outbox_session(url_)} {
  if (engine_->execute("select from pg_database where datname = 'application'")
          .empty())
    engine_->execute("create database application");
}

bench_outbox::~bench_outbox() = default;

void bench_outbox::clear() {
  constexpr auto drop_slots = R"(
    select case when active then pg_terminate_backend(active_pid)::text
                else pg_drop_replication_slot(slot_name)::text end
    from pg_replication_slots where database = current_database())";
  for (int tries = 0; !application_->execute(drop_slots).empty(); ++tries) {
    if (tries == 500)
      throw error{error::kind::broken, "a replication slot is still in use"};
    std::this_thread::sleep_for(std::chrono::milliseconds{20});
  }
  application_->execute("drop publication if exists bench, peer; "
                        "drop schema if exists outbox cascade");
}

void bench_outbox::create_table() {
  clear();
  application_->execute(create_outbox_sql);
}

void bench_outbox::create_slot(const std::string& name) {
  application_->run([&](transaction& work) {
    work.exec_params(
        "select pg_create_logical_replication_slot($1, 'pgoutput')", name);
  });
}

void bench_outbox::insert(layout columns, const events& rows) {
  write_events(*application_,
               columns == layout::relay ? insert_relay_rows_sql
                                        : insert_peer_rows_sql,
               rows);
}

void bench_outbox::publish(const std::string& tenant, const events& rows) {
  write_events(*engine_, publish_events_sql, rows, tenant);
}

void bench_outbox::vacuum() {
  application_->execute("vacuum (analyze) outbox.outbox");
}

std::string bench_outbox::newest_pending_type() {
  const auto rows = application_->execute(
      "select routing_key from outbox.outbox where published_at is null "
      "order by occurred_at desc limit 1");
  return rows.empty() ? "" : rows[0][0].c_str();
}

bool bench_outbox::any_pending(layout columns) {
  return !application_
              ->execute(fmt::format(
                  "select from outbox.outbox where {} is null limit 1",
                  columns == layout::relay ? "published_at" : "processed_at"))
              .empty();
}

std::size_t bench_outbox::relay_batch(
    const std::function<void(const std::string&, std::string_view)>& send) {
  return application_->run([&](transaction& work) {
    std::vector<std::string> ids;
    for (const auto& row :
         work.exec("select id, routing_key, envelope from outbox.outbox "
                   "where published_at is null order by occurred_at, id "
                   "limit 100 for update skip locked")) {
      send(row[1].c_str(), {row[2].c_str(), row[2].size()});
      ids.emplace_back(row[0].c_str());
    }
    work.exec_params0("update outbox.outbox set published_at = now() "
                      "where id = any ($1::uuid[])",
                      text_array(ids));
    return ids.size();
  });
}

} // namespace postrider::store
