#include "store/catalog/declared/prune.hpp"

#include "store/catalog/events/catalog_event_types.hpp"
#include "store/catalog/sources/catalog_webhook_sources.hpp"
#include "store/catalog/tenants/catalog_tenants.hpp"
#include "store/error.hpp"

#include <set>

namespace postrider::store {

namespace {

// A Svix client can remove an endpoint's uid.
constexpr const char* managed_resources_sql = R"(
select 'endpoint', public_id::text, tenant || '/' || coalesce(uid, '')
from postrider.endpoint where managed and deleted_at is null
union all
select 'event_type', name, name from postrider.event_type where managed
union all
select 'source', id, id from postrider.webhook_source where managed
union all
select 'tenant', id, id from postrider.tenant where managed
order by 1, 3)";

constexpr const char* open_deliveries_sql = R"(
with e as (select id from postrider.endpoint where public_id = $1::uuid)
select (select count(*) from postrider.delivery where endpoint = (table e))
       + (select count(*) from postrider.scheduled_delivery
          where endpoint = (table e)))";

void prune_endpoint(catalog& db, transaction& work, const uuid& id,
                    std::vector<deleted_endpoint>& deleted) {
  const auto row = find_endpoint(work, id);
  const auto keys = work.exec_params(
      "select id from postrider.endpoint where public_id = $1::uuid",
      to_string(id));
  for (const auto& marked : mark_deleted(work, keys)) {
    note_endpoint(work, db.state().by, "endpoint.deleted", row, {});
    deleted.push_back(marked);
  }
}

} // namespace

std::vector<undeclared_resource>
find_undeclared(transaction& work, const std::vector<declaration>& declared) {
  std::set<std::string> labels;
  for (const auto& one : declared)
    labels.insert(one.label());
  std::vector<undeclared_resource> out;
  for (const auto& row : work.exec(managed_resources_sql)) {
    auto label = text_of(row[0]) + " " + text_of(row[2]);
    if (!labels.contains(label))
      out.push_back({text_of(row[0]), text_of(row[1]), std::move(label)});
  }
  return out;
}

std::vector<field_change> lost_by_pruning(transaction& work,
                                          const undeclared_resource& one) {
  if (one.kind != "endpoint")
    return {};
  const auto open = text_of(work.exec_params1(open_deliveries_sql, one.id)[0]);
  if (open == "0")
    return {};
  return {{"open_deliveries", open, "0"}};
}

void prune(catalog& db, transaction& work, const undeclared_resource& one,
           std::vector<deleted_endpoint>& deleted) {
  if (one.kind == "endpoint")
    prune_endpoint(db, work, parse_uuid(one.id).value_or(uuid{}), deleted);
  else if (one.kind == "event_type")
    delete_event_type(db, work, one.id);
  else if (one.kind == "source")
    delete_webhook_sources(db, work, one.id, {});
  else if (delete_tenant(db, work, one.id) == removal::in_use)
    throw error{error::kind::conflict,
                "cannot prune " + one.label
                    + ", which still has endpoints: delete them or keep the "
                      "tenant in the file"};
}

} // namespace postrider::store
