#include "core/json/json_writer.hpp"
#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/sources/webhook_rejections.hpp"

namespace postrider::store {

namespace {

// Both statements skip locked sources, and return them. Waiting could deadlock
// with a transaction that changes several sources.
constexpr const char* record_rejections_sql = R"(
with sent as (
  select * from json_to_recordset($1::json) as r(
    source text, tenant text, reason text, count int8, at int8, address text,
    request_id text)
), free as materialized (
  select id, tenant, secrets from postrider.webhook_source
  where id = any(array(select source from sent))
  for share skip locked
), given as (
  select r.* from sent as r
  join free as s
    on s.id = r.source and s.tenant = r.tenant and s.secrets is not null
), trimmed as (
  delete from postrider.webhook_rejection
  where number in (
    select old.number from given, lateral (
      select number from postrider.webhook_rejection
      where source = given.source and reason = given.reason
      order by number desc offset 19) as old)
), written as (
  insert into postrider.webhook_rejection
    (source, reason, count, at, address, request_id)
  select source, reason, count, to_timestamp(at / 1000.0), address, request_id
  from given order by at)
select id from postrider.webhook_source
where id = any(array(select source from sent))
except select id from free)";

constexpr const char* record_acceptances_sql = R"(
with wanted as (
  select s.id, greatest(now(), rejected.at) as at
  from postrider.webhook_source as s
  cross join lateral (select max(at) as at from postrider.webhook_rejection
                      where source = s.id) as rejected
  where s.id = any($1::text[])
    and rejected.at > coalesce((select at from postrider.webhook_acceptance
                                where source = s.id), '-infinity')
), written as (
  insert into postrider.webhook_acceptance (source, at)
  select id, wanted.at from wanted join postrider.webhook_source as s using (id)
  order by id
  for share of s skip locked
  on conflict (source) do update set at = excluded.at
  returning source)
select id from wanted except select source from written)";

constexpr const char* list_rejections_sql = R"(
select number, reason, count, postrider.epoch_ms(at) as at, address, request_id
from postrider.webhook_rejection
where source = $1 and ($2::int8 = 0 or number < $2::int8)
order by number desc limit $3)";

std::set<std::string> skipped_sources(const pqxx::result& rows) {
  std::set<std::string> out;
  for (const auto& row : rows)
    out.insert(text_of(row[0]));
  return out;
}

} // namespace

std::set<std::string>
record_webhook_rejections(catalog& db,
                          std::span<const webhook_rejection> rows) {
  api::json_writer out;
  out.begin_array();
  for (const auto& row : rows) {
    out.begin_object();
    out.key("source").string(row.source);
    out.key("tenant").string(row.tenant);
    out.key("reason").string(row.reason);
    out.key("count").number(row.count);
    out.key("at").number(row.at.time_since_epoch().count());
    out.key("address").string(row.address);
    out.key("request_id").string(row.request_id);
    out.end_object();
  }
  return db.state().link.run(
      [json = out.end_array().take()](transaction& work) {
        return skipped_sources(work.exec_params(record_rejections_sql, json));
      });
}

std::set<std::string>
record_webhook_acceptances(catalog& db, std::span<const std::string> sources) {
  return db.state().link.run([&](transaction& work) {
    return skipped_sources(
        work.exec_params(record_acceptances_sql, text_array(sources)));
  });
}

std::vector<webhook_rejection>
list_webhook_rejections(catalog& db, const std::string& source,
                        std::int64_t before, int limit) {
  return db.state().link.run([&](transaction& work) {
    std::vector<webhook_rejection> out;
    for (const auto& row :
         work.exec_params(list_rejections_sql, source, before, limit))
      out.push_back({row["number"].as<std::int64_t>(), source, "",
                     text_of(row["reason"]), row["count"].as<std::int64_t>(),
                     time_of(row["at"]), text_of(row["address"]),
                     text_of(row["request_id"])});
    return out;
  });
}

} // namespace postrider::store
