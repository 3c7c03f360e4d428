#include "store/catalog/endpoints/endpoint_batch.hpp"

#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/endpoints/endpoint_ordering.hpp"
#include "store/catalog/endpoints/stored_columns.hpp"
#include "store/catalog/foreign.hpp"
#include "store/catalog/fresh_id.hpp"

#include <fmt/format.h>

#include <set>

namespace postrider::store {

namespace {

constexpr const char* next_endpoint_keys_sql = R"(
select id, id % (select count(*) from postrider.partition)
from (select nextval(pg_get_serial_sequence('postrider.endpoint', 'id')) as id
      from generate_series(1, $1::int4)) as fresh
order by id)";

constexpr const char* subscribe_all_sql = R"(
insert into postrider.subscription (tenant, pattern, endpoint)
select distinct * from unnest($1::text[], $2::text[], $3::int8[]))";

// `endpoint_weigh` first ran before the credentials were stored.
constexpr const char* weigh_credentials_sql = R"(
update postrider.endpoint set url = url
where id in (select endpoint from postrider.endpoint_secret
             where endpoint = any($1::int8[])
               and kind not in ('v1', 'text', 'v1a')))";

void insert_endpoint_rows(transaction& work,
                          const std::vector<column_values>& rows) {
  std::set<std::string_view> names;
  for (const auto& row : rows)
    for (const auto& column : row)
      names.insert(column.first);
  std::vector<std::string> values;
  std::string tuples;
  for (const auto& row : rows) {
    tuples += tuples.empty() ? "(" : ",(";
    for (const auto name : names) {
      const auto found = row.find(name);
      tuples +=
          found == row.end() ? "default" : bind_column(found->second, values);
      tuples += ',';
    }
    tuples.back() = ')';
  }
  work.exec_unprepared(fmt::format("insert into postrider.endpoint ({}) "
                                   "overriding system value values {}",
                                   fmt::join(names, ", "), tuples),
                       values);
}

void subscribe_all(transaction& work,
                   const std::vector<batched_endpoint>& wanted,
                   const std::vector<std::int64_t>& keys) {
  std::vector<std::string> tenants;
  std::vector<std::string> patterns;
  std::vector<std::int64_t> endpoints;
  for (std::size_t i = 0; i < wanted.size(); ++i)
    if (const auto& types = wanted[i].fields.types)
      for (const auto& pattern : *types) {
        tenants.push_back(wanted[i].tenant);
        patterns.push_back(pattern);
        endpoints.push_back(keys[i]);
      }
  work.exec_params0(subscribe_all_sql, text_array(tenants),
                    text_array(patterns), number_array(endpoints));
}

void note_created(transaction& work, const author& by,
                  const std::vector<endpoint_row>& rows) {
  std::vector<audit_change> changes;
  for (const auto& row : rows) {
    refuse_broker_change(by, row.url);
    refuse_unlimited_retry(by, row.retry);
    changes.push_back({endpoint_public_id(row.id), row.tenant,
                       difference_of(std::nullopt, std::optional{row})});
  }
  note_each(work, by, "endpoint.created", changes);
}

} // namespace

std::vector<endpoint_row>
create_endpoints(catalog& db, transaction& work,
                 const std::vector<batched_endpoint>& wanted) {
  std::vector<std::int64_t> keys;
  std::vector<uuid> ids;
  std::vector<column_values> rows;
  unsaved_secrets secrets;
  for (const auto& fresh :
       work.exec_params(next_endpoint_keys_sql, wanted.size())) {
    const auto& one = wanted[keys.size()];
    const sealing_place at{work, db.state().keys,
                           keys.emplace_back(fresh[0].as<std::int64_t>()),
                           ids.emplace_back(fresh_id()), &secrets};
    require_capable_nodes(work, one.fields);
    auto& row = rows.emplace_back(stored_columns(at, one.fields));
    row["id"] = text_of(fresh[0]);
    row["partition"] = text_of(fresh[1]);
    row["public_id"] = to_string(at.id);
    row["tenant"] = one.tenant;
    row.erase("order_group"); // joined below
    add_signing_key(at, one.secret);
  }
  insert_endpoint_rows(work, rows);
  secrets.save(work);
  work.exec_params0(weigh_credentials_sql, number_array(keys));
  subscribe_all(work, wanted, keys);
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    if (const auto& group = wanted[i].fields.order_group) {
      change_ordering(work, keys[i], wanted[i].fields);
      work.exec_params0("update postrider.endpoint "
                        "set order_group = nullif($2, '') where id = $1::int8",
                        keys[i], *group);
    }
    if (wanted[i].state == first_state::disabled)
      operate_endpoint(work, keys[i], ids[i], health_action::disable, "");
  }
  auto out = find_endpoints(work, keys);
  note_created(work, db.state().by, out);
  return out;
}

} // namespace postrider::store
