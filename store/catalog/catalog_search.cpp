#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/search.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

constexpr const char* outbox_names_sql =
    "select name from postrider.source order by name limit 100";

// A webhook source has one tenant, so it needs one probe. Its key is made by
// `deduplication_key` in sources/webhook.
constexpr const char* keyed_events_sql = R"(
with tenants as (
  select id from postrider.tenant where $1::text is null or id = $1
  order by id limit $4::int4 + 1
), probes as /*citus: materialized */ (
  select t.id as tenant, key from (select id from tenants limit $4::int4) t,
                                  unnest($2::text[]) as key
  union all
  (select tenant, 'webhook ' || id || ' ' || $3 from postrider.webhook_source
   where tenant is not null and ($1::text is null or tenant = $1)
   limit $4::int4)
)
select (select count(*) from tenants) <= $4::int4 as complete, found.event
from (values (0)) as one left join (
  select k.event from probes p cross join lateral (
    select event from postrider.event_key
    where tenant = p.tenant and key = p.key collate "C"
    /*plain*/ limit 1 /*end*/) k
  order by k.event desc limit $5::int4) found on true)";

constexpr const char* named_endpoints_sql = R"(
select public_id, tenant, url from postrider.endpoint
where deleted_at is null and ($1::text is null or tenant = $1)
  and (uid = $2 or url = $2 or id in (
    select endpoint from postrider.imported_endpoint where key = $2))
order by id + 0 desc limit $3::int4)";

} // namespace

keyed_events find_events_by_key(catalog& db,
                                const std::optional<std::string>& tenant,
                                const std::vector<std::string>& keys,
                                const std::string& own_id) {
  const auto rows = db.state().link.run([&](transaction& work) {
    auto forms = keys;
    for (const auto& source : work.exec(outbox_names_sql))
      forms.push_back(std::string{outbox_key_prefix} + text_of(source[0]) + ':'
                      + own_id);
    walk_only(work);
    return work.exec_params(keyed_events_sql, tenant, text_array(forms), own_id,
                            keyed_events::most_probes / std::ssize(forms),
                            most_matches);
  });
  std::vector<uuid> ids;
  for (const auto& row : rows)
    if (!row["event"].is_null())
      ids.push_back(id_of(row["event"]));
  keyed_events out{{}, rows[0]["complete"].as<bool>()};
  if (!ids.empty())
    out.rows = list_events(db, ids);
  std::ranges::sort(out.rows, std::greater{}, &event_row::accepted_at);
  return out;
}

std::vector<named_endpoint>
find_endpoints_by_name(catalog& db, const std::optional<std::string>& tenant,
                       const std::string& name) {
  const auto rows = db.state().link.run([&](transaction& work) {
    return work.exec_params(named_endpoints_sql, tenant, name, most_matches);
  });
  std::vector<named_endpoint> out;
  for (const auto& row : rows)
    out.push_back(
        {id_of(row["public_id"]), text_of(row["tenant"]), text_of(row["url"])});
  return out;
}

} // namespace postrider::store
