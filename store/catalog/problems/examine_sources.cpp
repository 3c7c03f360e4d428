#include "core/condition/diagnosis.hpp"
#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/problems/examine.hpp"
#include "store/catalog/sources/catalog_sources.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

constexpr int most_examined_outboxes = 10'000;

// Anyone can send an unsigned request, so those count only while no request is
// accepted. The table keeps 20 records for each source and reason.
const std::string webhook_facts_sql = R"(
select c.source, c.tenant, r.*, )" + problem_columns()
                                      + R"(
from (select s.id as source, s.tenant
      from postrider.webhook_source s
      where s.secrets is not null and s.id = any(array(
        select distinct source
        from (select source, at from postrider.webhook_rejection
              order by number desc limit 2000) latest
        where at > now() - interval '1 min'))
      union
      select source, tenant from postrider.problem
      where endpoint = 0 and tenant <> '') c
left join postrider.problem p
  on (p.endpoint, p.source, p.tenant) = (0, c.source, c.tenant)
cross join lateral (
  select least(greatest(sum(r.count), 0), 1e12)::int8 as rejected,
         count(*) >= 20 as more,
         postrider.epoch_ms(min(r.at)) as first_at,
         postrider.epoch_ms(max(r.at)) as last_at,
         (array_agg(replace(r.reason, '_', ' ') order by r.number desc))[1]
           as last_reason
  from postrider.webhook_source s
  join postrider.webhook_rejection r on r.source = s.id and r.at >= s.created_at
  left join postrider.webhook_acceptance a on a.source = s.id
  where s.id = c.source and s.tenant = c.tenant and s.secrets is not null
    and (r.at > coalesce(a.at, '-infinity')
         and (select postrider.older_node('conditions')) is null
         or r.at > now() - $1::int8 * interval '1 s'
            and r.reason not in ('missing_signature', 'bad_signature',
                                 'too_large', 'bad_encoding'))) r)";

constexpr const char* deleted_outboxes_sql = R"(
select p.source from postrider.problem p
where p.endpoint = 0 and p.tenant = ''
  and not exists (select from postrider.source s where s.name = p.source))";

diagnosis::outbox_facts outbox_facts_of(const source_row& row, time_ms now) {
  diagnosis::outbox_facts out;
  out.now = now;
  if (const auto* name = std::ranges::find(source_state_names, row.state);
      name != source_state_names.end())
    out.state = static_cast<source_state>(name - source_state_names.begin());
  out.reported_at = row.reported_at;
  out.lag = std::chrono::milliseconds{row.lag_ms};
  out.failed_rows = row.failed_rows;
  out.parked = row.parked;
  out.error = row.last_error;
  out.position_lost_at = row.slot_lost_at;
  return out;
}

diagnosis::webhook_facts webhook_facts_of(const pqxx::row& row, time_ms now) {
  return {now,
          row["rejected"].as<std::int64_t>(),
          row["more"].as<bool>(),
          optional_time_of(row["first_at"]).value_or(now),
          optional_time_of(row["last_at"]).value_or(now),
          text_of(row["last_reason"])};
}

} // namespace

std::vector<diagnosed> examine_sources(transaction& work) {
  const auto now = time_of(work.exec1("select postrider.epoch_ms(now())")[0]);
  std::vector<diagnosed> out;
  const auto add = [&](std::string source, std::string tenant,
                       const auto& facts, const condition& before) {
    auto fresh = diagnosis::diagnose(facts, before);
    if (fresh != condition{} || before != condition{})
      out.push_back(
          {0, "", std::move(source), std::move(tenant), std::move(fresh)});
  };
  for (const auto& row :
       select_sources(work, std::nullopt, "", most_examined_outboxes))
    add(row.name, "", outbox_facts_of(row, now), row.diagnosis);
  for (const auto& row : work.exec(deleted_outboxes_sql))
    out.push_back({0, "", text_of(row["source"]), "", {}});
  for (const auto& row :
       work.exec_params(webhook_facts_sql, diagnosis::loss_shown_for.count()))
    add(text_of(row["source"]), text_of(row["tenant"]),
        webhook_facts_of(row, now), read_condition(row));
  return out;
}

} // namespace postrider::store
