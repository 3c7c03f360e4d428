#include "core/endpoint_field_table.hpp"
#include "core/filter/filter.hpp"
#include "core/retry/retry.hpp"
#include "core/uuid.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/catalog/endpoints/endpoint_ordering.hpp"
#include "store/catalog/fresh_id.hpp"
#include "store/catalog/older_node.hpp"
#include "store/error.hpp"
#include "store/pg/header_json.hpp"
#include "store/secrets/endpoint_access.hpp"

#include <fmt/core.h>

namespace postrider::store {

namespace {

using std::chrono::milliseconds;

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

constexpr const char* change_sql = R"(
update postrider.endpoint
set max_age = coalesce($2::int8 * interval '1 ms', max_age),
    headers = coalesce($3::jsonb, headers),
    uid = nullif(coalesce($4, uid), ''),
    metadata = coalesce($5::jsonb, metadata){}
where id = $1::int8)";

// nullptr stands for null, as pqxx takes it.
const char* or_null(const std::optional<std::string>& text) {
  return text ? text->c_str() : nullptr;
}

template <class From, class To>
std::optional<std::string> text_if(const std::optional<From>& value, To to) {
  if (!value)
    return std::nullopt;
  return to(*value);
}

std::string column_text(const auto& value) {
  return fmt::format("{}", value);
}

std::string column_text(milliseconds span) {
  return fmt::format("{}", span.count());
}

milliseconds max_age_of(const std::string& retry) {
  const auto read = read_retry_policy(retry);
  if (const auto* fault = std::get_if<retry_fault>(&read))
    throw error{error::kind::conflict, "retry: " + fault->what};
  return std::get<retry_policy>(read).max_age;
}

void write_fields(const sealing_place& at, endpoint_fields to) {
  auto& work = at.work;
  const auto key = at.endpoint;
  if (!to.profile_fields.value_or("").empty())
    require_feature(work, "profiles",
                    "profile `" + to.profile.value_or("") + "`");
  require_capable_nodes(work, to);
  change_ordering(work, key, to);
  write_access(at, to);
  if (to.request_template)
    to.request_template = seal_template(at, *to.request_template);
  const auto max_age = text_if(to.retry, [](const std::string& retry) {
    return column_text(max_age_of(retry));
  });
  const auto headers = text_if(to.headers, [&](const auto& list) {
    return format_headers(seal_headers(at, list));
  });
  std::string assignments;
  std::vector<std::string> values; // $6 onwards
  const auto assign = [&]<class T>(const endpoint_field& field,
                                   const std::optional<T>& value) {
    if constexpr (scalar_field<T>) {
      if (value && field.is_null(*value)) {
        assignments += fmt::format(", {} = null", field.column);
      } else if (value) {
        assignments +=
            fmt::format(", {} = ${}", field.column, values.size() + 6);
        values.push_back(column_text(*value));
      }
    }
  };
  for_each_endpoint_field(assign, to);
  const auto assign_derived = [&](std::string_view column,
                                  const std::optional<std::string>& value) {
    assign({.name = column, .option = {}, .help = {}, .null_if = "empty"},
           value);
  };
  assign_derived("health_rules", to.health_rules);
  assign_derived("profile_fields", to.profile_fields);
  if (to.auth)
    assignments += fmt::format(", auth_from_url = {}", to.auth_from_url);
  if (to.filter) {
    const auto compiled = filter::compile(*to.filter);
    if (!compiled)
      throw error{error::kind::conflict, "filter: is not a valid pattern"};
    assign_derived("filter_predicate", compiled->predicate);
    assign_derived("filter_cost", compiled->cost);
  }
  work.exec_params0(fmt::format(change_sql, assignments), key, or_null(max_age),
                    or_null(headers), or_null(to.uid), or_null(to.metadata),
                    pqxx::prepare::make_dynamic_params(values));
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
      "select id, version from postrider.endpoint "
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
  write_fields({work, db.state().keys, found[0]["id"].as<std::int64_t>(), id},
               fields);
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
