#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/fresh_id.hpp"
#include "store/error.hpp"

#include <fmt/format.h>
#include <limits>

namespace postrider::store {

namespace {

// One change at a time, so that the bound is one.
constexpr const char* lock_keys_sql =
    "select generation from postrider.api_key_generation for update";

constexpr const char* select_key = R"(
select k.id as key, k.public_id, k.name,
       array_to_string(k.scopes, ' ') as scopes, k.tenant,
       postrider.epoch_ms(k.created_at) as created_at,
       postrider.epoch_ms(k.expires_at) as expires_at
from postrider.api_key k )";

constexpr const char* add_key_sql = R"(
insert into postrider.api_key
  (public_id, digest, name, scopes, tenant, expires_at)
values ($1::uuid, $2, $3, string_to_array($4, ' '), $5,
        timestamptz 'epoch' + $6::int8 * interval '1 ms'))";

constexpr const char* known_sql = R"(
select public_id, digest, array_to_string(scopes, ' ') as scopes, tenant,
       postrider.ms_until(expires_at) as left_ms
from postrider.api_key where expires_at is null or expires_at > now())";

access access_of(const pqxx::row& row) {
  access out;
  out.key = id_of(row["public_id"]);
  const std::string_view all = row["scopes"].c_str();
  for (std::size_t at = 0; at <= all.size();) {
    const auto end = std::min(all.find(' ', at), all.size());
    if (const auto one = parse_scope(all.substr(at, end - at)))
      out.may.add(*one);
    at = end + 1;
  }
  if (!row["tenant"].is_null())
    out.tenant = row["tenant"].c_str();
  return out;
}

api_key_row read_key(const pqxx::row& row) {
  return {id_of(row["public_id"]), text_of(row["name"]), access_of(row),
          time_of(row["created_at"]), optional_time_of(row["expires_at"])};
}

std::optional<api_key_row> find_key(transaction& work, const uuid& id) {
  const auto rows = work.exec_params(
      std::string{select_key} + "where k.public_id = $1::uuid", to_string(id));
  if (rows.empty())
    return std::nullopt;
  return read_key(rows[0]);
}

/// How many there are, and no other change until this one has ended.
int count_locked(transaction& work) {
  work.exec1(lock_keys_sql);
  return work.exec1("select count(*) from postrider.api_key")[0].as<int>();
}

uuid add_key(transaction& work, const new_api_key& wanted) {
  const auto id = fresh_id();
  std::optional<std::int64_t> expires_at;
  if (wanted.expires_at)
    expires_at = wanted.expires_at->time_since_epoch().count();
  work.exec_params0(add_key_sql, to_string(id),
                    pqxx::binarystring{wanted.digest}, wanted.name,
                    fmt::format("{}", fmt::join(wanted.what.may.names(), " ")),
                    wanted.what.tenant, expires_at);
  return id;
}

void note_key(transaction& work, const author& by, std::string_view action,
              const std::optional<api_key_row>& before,
              const std::optional<api_key_row>& after) {
  const auto& row = before ? *before : after.value();
  note(work, by, action, api_key_public_id(row.id),
       row.what.tenant.value_or(""), difference_of(before, after));
}

} // namespace

std::optional<api_key_row> create_api_key(catalog& db,
                                          const new_api_key& wanted) {
  return db.state().link.run([&](transaction& work)
                                 -> std::optional<api_key_row> {
    if (count_locked(work) >= api_key_row::most)
      throw error{error::kind::conflict,
                  fmt::format("the limit of {} API keys has been reached",
                              api_key_row::most)};
    if (wanted.what.tenant
        && work.exec_params("select from postrider.tenant where id = $1 "
                            "for key share",
                            *wanted.what.tenant)
               .empty())
      return std::nullopt;
    const auto most = db.state().quota.keys;
    if (wanted.what.tenant && most > 0
        && work.exec_params1("select count(*) from postrider.api_key "
                             "where tenant = $1",
                             *wanted.what.tenant)[0]
                   .as<int>()
               >= most)
      throw quota_reached{most, "keys"};
    const auto made = find_key(work, add_key(work, wanted));
    note_key(work, db.state().by, "api_key.created", {}, made);
    return made;
  });
}

bool create_first_api_key(catalog& db, const new_api_key& wanted) {
  return db.state().link.run([&](transaction& work) {
    if (count_locked(work) > 0)
      return false;
    const auto made = find_key(work, add_key(work, wanted));
    note_key(work, db.state().by, "api_key.created", {}, made);
    return true;
  });
}

std::optional<api_key_row> find_api_key(catalog& db, const uuid& id) {
  return db.state().link.run(
      [&](transaction& work) { return find_key(work, id); });
}

api_key_page list_api_keys(catalog& db, const page& where,
                           const std::optional<std::string>& tenant) {
  const auto limit = bounded_limit(where);
  const auto before = where.before > 0
                          ? where.before
                          : std::numeric_limits<std::int64_t>::max();
  return db.state().link.run([&](transaction& work) {
    api_key_page out;
    for (const auto& row :
         work.exec_params(std::string{select_key}
                              + "where k.id < $1 "
                                "and ($3::text is null or k.tenant = $3) "
                                "order by k.id desc limit $2",
                          before, limit + 1, tenant)) {
      if (std::ssize(out.rows) == limit)
        return out;
      out.rows.push_back(read_key(row));
      out.next = row["key"].as<std::int64_t>();
    }
    out.next = 0;
    return out;
  });
}

bool delete_api_key(catalog& db, const uuid& id) {
  return db.state().link.run([&](transaction& work) {
    const auto was = find_key(work, id);
    if (!was)
      return false;
    // First, or a key that deletes itself has no name there.
    note_key(work, db.state().by, "api_key.deleted", was, {});
    return work.exec_params("delete from postrider.api_key "
                            "where public_id = $1::uuid",
                            to_string(id))
               .affected_rows()
           == 1;
  });
}

std::optional<known_api_keys> known_keys(catalog& db,
                                         std::int64_t known_generation) {
  return db.state().link.run(
      [&](transaction& work) -> std::optional<known_api_keys> {
        known_api_keys out;
        // First the generation: what changes behind it is read again next time.
        out.generation =
            work.exec1("select generation from postrider.api_key_generation")[0]
                .as<std::int64_t>();
        if (out.generation == known_generation)
          return std::nullopt;
        for (const auto& row : work.exec(known_sql)) {
          const pqxx::binarystring digest{row["digest"]};
          known_api_key key{digest.str(), access_of(row), {}};
          if (!row["left_ms"].is_null())
            key.left =
                std::chrono::milliseconds{row["left_ms"].as<std::int64_t>()};
          out.keys.push_back(std::move(key));
        }
        return out;
      });
}

} // namespace postrider::store
