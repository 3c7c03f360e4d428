#include "core/uuid.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/catalog/endpoints/endpoint_access.hpp"
#include "store/catalog/endpoints/endpoint_ordering.hpp"
#include "store/catalog/endpoints/settings_quota.hpp"
#include "store/catalog/endpoints/stored_columns.hpp"
#include "store/catalog/fresh_id.hpp"
#include "store/catalog/older_node.hpp"
#include "store/error.hpp"

#include <fmt/core.h>

namespace postrider::store {

namespace {

// Of two creations with one uid the second waits for the first to commit and
// then inserts nothing. Dense ids spread evenly over the partitions.
constexpr const char* create_sql = R"(
insert into postrider.endpoint (id, public_id, tenant, uid, url, partition)
overriding system value
select fresh.id, $1::uuid, $2, nullif($3, ''), $4,
       fresh.id % (select count(*) from postrider.partition)
from (select nextval(pg_get_serial_sequence('postrider.endpoint', 'id')) as id)
       as fresh
on conflict (tenant, uid) where deleted_at is null do nothing
returning id)";

// nullptr stands for null, as pqxx takes it.
const char* or_null(const std::optional<std::string>& text) {
  return text ? text->c_str() : nullptr;
}

void write_fields(const sealing_place& at, const endpoint_fields& to) {
  auto& work = at.work;
  const auto key = at.endpoint;
  require_capable_nodes(work, to);
  change_ordering(work, key, to);
  // Even without other columns, the trigger assigns a new version.
  std::string sql = "update postrider.endpoint set version = version";
  std::vector<std::string> values{std::to_string(key)};
  for (const auto& [column, value] : stored_columns(at, to))
    sql += fmt::format(", {} = {}", column, bind_column(value, values));
  // The trigger does not see a change of subscriptions.
  if (to.types) {
    values.push_back(text_array(*to.types));
    sql += fmt::format(
        ", updated_at = case when (select array_agg(pattern) @> ${0}::text[] "
        "and array_agg(pattern) <@ ${0}::text[] from postrider.subscription "
        "where endpoint = $1::int8) then updated_at else now() end",
        values.size());
  }
  work.exec_unprepared(sql + " where id = $1::int8", values);
  if (!to.types)
    return;
  work.exec_params0("delete from postrider.subscription where endpoint = $1",
                    key);
  work.exec_params0("insert into postrider.subscription (tenant, pattern, "
                    "endpoint) select distinct e.tenant, p.pattern, e.id "
                    "from postrider.endpoint e, unnest($2::text[]) "
                    "as p(pattern) where e.id = $1::int8",
                    key, text_array(*to.types));
}

} // namespace

std::optional<endpoint_row>
create_endpoint(catalog& db, transaction& work, const std::string& tenant,
                const std::string& uid, const endpoint_fields& fields,
                const std::vector<signing_key>& keys, first_state state) {
  // Held until the endpoint is there: a removal of the tenant sees it.
  // Of two at once the second counts the first.
  if (work.exec_params("select from postrider.tenant where id = $1 "
                       "for no key update",
                       tenant)
          .empty())
    return std::nullopt;
  const auto most = db.state().quota.endpoints;
  if (most > 0
      && work.exec_params1("select count(*) from (select from "
                           "postrider.endpoint where tenant = $1 and "
                           "deleted_at is null limit $2) as e",
                           tenant, most)[0]
                 .as<int>()
             >= most)
    throw quota_reached{most, "endpoints"};
  require_id_support(work, uid);
  const auto id = fresh_id();
  const auto made = work.exec_params(create_sql, to_string(id), tenant, uid,
                                     or_null(fields.url));
  if (made.empty())
    throw error{
        error::kind::conflict,
        fmt::format(
            "uid: `{}` is already used by another endpoint of this tenant",
            uid)};
  const auto key = made[0][0].as<std::int64_t>();
  const sealing_place at{work, db.state().keys, key, id};
  write_fields(at, fields);
  enforce_settings_quota(db, work, key, 0);
  // The highest id is the newest secret.
  for (auto secret = keys.rbegin(); secret != keys.rend(); ++secret)
    add_signing_key(at, *secret);
  if (state == first_state::disabled)
    operate_endpoint(work, key, id, health_action::disable, "");
  auto out = find_endpoint(work, id);
  note_endpoint(work, db.state().by, "endpoint.created", {}, out);
  return out;
}

std::optional<endpoint_row>
create_endpoint(catalog& db, const std::string& tenant, const std::string& uid,
                const endpoint_fields& fields,
                const std::vector<signing_key>& keys, first_state state) {
  return db.state().link.run([&](transaction& work) {
    return create_endpoint(db, work, tenant, uid, fields, keys, state);
  });
}

std::optional<endpoint_row>
change_endpoint(catalog& db, transaction& work, const uuid& id,
                const endpoint_fields& fields,
                std::optional<std::int64_t> expected) {
  // Locked, so that of two changes with one If-Match the second fails.
  const auto found = work.exec_params(
      "select id, version, "
      "coalesce(settings_size, postrider.settings_size_of(e)) as size "
      "from postrider.endpoint e "
      "where public_id = $1::uuid and deleted_at is null for update",
      to_string(id));
  if (found.empty())
    return std::nullopt;
  const auto version = found[0]["version"].as<std::int64_t>();
  if (expected && *expected != version)
    throw error{error::kind::conflict,
                fmt::format("version: the current version is {}, not {}",
                            version, *expected)};
  const auto was = find_endpoint(work, id);
  // Which credentials an older node understands depends on the URL.
  if (fields.url.has_value() != fields.auth.has_value()) {
    endpoint_fields merged;
    merged.url = fields.url.value_or(was->url);
    merged.auth = fields.auth.value_or(was->auth);
    require_capable_nodes(work, merged);
  }
  const auto key = found[0]["id"].as<std::int64_t>();
  write_fields({work, db.state().keys, key, id}, fields);
  enforce_settings_quota(db, work, key, found[0]["size"].as<int>());
  auto out = find_endpoint(work, id);
  note_endpoint(work, db.state().by, "endpoint.changed", was, out);
  // A password in the place of another shows in no difference.
  if (fields.auth || fields.certificate)
    note(work, db.state().by, "endpoint.credentials_changed",
         endpoint_public_id(id), out->tenant, {});
  return out;
}

std::optional<endpoint_row>
change_endpoint(catalog& db, const uuid& id, const endpoint_fields& fields,
                std::optional<std::int64_t> expected) {
  return db.state().link.run([&](transaction& work) {
    return change_endpoint(db, work, id, fields, expected);
  });
}

} // namespace postrider::store
