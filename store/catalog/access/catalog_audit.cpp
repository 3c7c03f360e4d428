#include "store/catalog/access/catalog_audit.hpp"

#include "core/public_id.hpp"
#include "store/catalog/foreign.hpp"

#include <fmt/core.h>

#include <utility>
#include <vector>

namespace postrider::store {

namespace {

// One entry for each object.
constexpr const char* note_sql = R"(
insert into postrider.audit_log
  (actor, name, address, request, action, object, tenant, before, after)
select $1, coalesce((select k.name from postrider.api_key k
                     where k.public_id = $2::uuid), $3),
       $4, $5, $6, o.id, nullif(o.tenant, ''), nullif(o.was, '')::jsonb,
       nullif(o.becomes, '')::jsonb
from unnest($7::text[], $8::text[], $9::text[], $10::text[])
  as o(id, tenant, was, becomes))";

constexpr const char* columns =
    "select id, postrider.epoch_ms(at) as at, "
    "(extract(epoch from least(greatest(at, 'epoch'), '9999-12-31')) "
    "* 1000000)::int8 as us, actor, name, address, "
    "request, action, object, tenant, before, after "
    "from postrider.audit_log l where true";

audit_row read_entry(const pqxx::row& row) {
  audit_row out;
  out.id = row["id"].as<std::int64_t>();
  out.at = time_of(row["at"]);
  out.actor = text_of(row["actor"]);
  out.name = text_of(row["name"]);
  out.address = text_of(row["address"]);
  out.request = text_of(row["request"]);
  out.action = text_of(row["action"]);
  out.object = text_of(row["object"]);
  out.tenant = text_of(row["tenant"]);
  out.before = text_of(row["before"]);
  out.after = text_of(row["after"]);
  return out;
}

} // namespace

void note_all(transaction& work, const author& by, std::string_view action,
              std::span<const std::string> objects, const std::string& tenant,
              const difference& what) {
  refuse_foreign(by, tenant);
  std::vector<audit_change> changes;
  for (const auto& object : objects)
    changes.push_back({object, tenant, what});
  note_each(work, by, action, changes);
}

void note_each(transaction& work, const author& by, std::string_view action,
               std::span<const audit_change> changes) {
  std::vector<std::string> objects, tenants, before, after;
  for (const auto& one : changes) {
    refuse_foreign(by, one.tenant);
    objects.push_back(one.object);
    tenants.push_back(one.tenant);
    before.push_back(one.what.before);
    after.push_back(one.what.after);
  }
  std::optional<std::string> key;
  if (by.key)
    key = to_string(*by.key);
  work.exec_params0(note_sql, by.key ? api_key_public_id(*by.key) : by.what,
                    key, by.name, by.address, by.request, std::string{action},
                    text_array(objects), text_array(tenants),
                    text_array(before), text_array(after));
}

void note(transaction& work, const author& by, std::string_view action,
          const std::string& object, const std::string& tenant,
          const difference& what) {
  note_all(work, by, action, std::span{&object, 1}, tenant, what);
}

void catalog::act_as(author by) {
  impl_->by = std::move(by);
}

void record_audit(catalog& db, std::string_view action,
                  const std::string& object, const std::string& after) {
  db.state().link.run([&](transaction& work) {
    note(work, db.state().by, action, object, "", {"", after});
  });
}

audit_page list_audit_log(catalog& db, const audit_filter& filter,
                          const std::optional<audit_key>& before, int limit) {
  std::vector<std::string> values;
  std::string sql = columns;
  const auto bind = [&](std::string value) {
    values.push_back(std::move(value));
    return values.size();
  };
  const auto add = [&](const char* column,
                       const std::optional<std::string>& value) {
    if (value)
      sql += fmt::format(" and {} = ${}", column, bind(*value));
  };
  const auto add_time = [&](const char* compares,
                            const std::optional<time_ms>& when) {
    if (when)
      sql += fmt::format(
          " and at {} timestamptz 'epoch' + ${}::int8 * interval '1 ms'",
          compares, bind(std::to_string(when->time_since_epoch().count())));
  };
  add("actor", filter.actor);
  add("action", filter.action);
  add("object", filter.object);
  add("tenant", filter.tenant);
  add_time(">=", filter.since);
  add_time("<", filter.until);
  if (before)
    sql += fmt::format(" and (at, id) < (timestamptz 'epoch' + ${}::int8 * "
                       "interval '1 us', ${}::int8)",
                       bind(std::to_string(before->at)),
                       bind(std::to_string(before->id)));
  const auto most = bounded_limit(limit);
  // By the column, which has an index: `at` alone is what is shown of it.
  sql += fmt::format(" order by l.at desc, l.id desc limit ${}::int4",
                     bind(std::to_string(most + 1)));
  return db.state().link.run([&](transaction& work) {
    audit_page out;
    walk_only(work);
    for (const auto& row :
         work.exec_params(sql, pqxx::prepare::make_dynamic_params(values))) {
      if (std::ssize(out.rows) == most)
        return out;
      out.rows.push_back(read_entry(row));
      out.next = {row["us"].as<std::int64_t>(), out.rows.back().id};
    }
    out.next.reset();
    return out;
  });
}

} // namespace postrider::store
