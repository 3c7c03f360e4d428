#include "store/catalog/endpoints/catalog_secrets.hpp"

#include "core/crypto/rotation.hpp"
#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/endpoints/endpoint_access.hpp"
#include "store/catalog/foreign.hpp"

#include <fmt/core.h>

#include <string>

namespace postrider::store {

namespace {

// Locked, so that of two rotations the second sees what the first has made.
constexpr const char* lock_endpoint_sql = R"(
select id, version, tenant, signature, url from postrider.endpoint
where public_id = $1::uuid and deleted_at is null for update)";

constexpr const char* forget_secrets_sql = R"(
delete from postrider.endpoint_secret
where endpoint = $1::int8 and kind = any($3::text[])
  and (expires_at <= now() or $2::int8 = 0))";

constexpr const char* forget_oldest_sql = R"(
delete from postrider.endpoint_secret
where endpoint = $1::int8
  and id = (select min(id) from postrider.endpoint_secret
            where endpoint = $1::int8 and kind = any($2::text[])))";

constexpr const char* end_sql = R"(
update postrider.endpoint_secret
set expires_at = least(expires_at, now() + $2::int8 * interval '1 s')
where endpoint = $1::int8 and kind = any($3::text[]))";

// A new version, by which the nodes hear of it.
constexpr const char* touch_sql = R"(
update postrider.endpoint set deleted_at = deleted_at
where id = $1::int8 returning version)";

constexpr const char* live_sql = R"(
select kind, sealed,
       postrider.epoch_ms(created_at) as created_at,
       postrider.epoch_ms(expires_at) as expires_at
from postrider.endpoint_secret
where endpoint = $1::int8 and kind = any($2::text[])
  and (expires_at is null or expires_at > now())
order by id desc)";

/// Those that take each other's places.
constexpr const char* kinds_with(bool asymmetric) {
  return asymmetric ? "{v1a}" : "{v1,text}";
}

secret_row read_secret_row(const pqxx::row& row) {
  return {time_of(row["created_at"]), optional_time_of(row["expires_at"])};
}

std::optional<any_signing_key> open_key(const secret_box& box, const uuid& id,
                                        const pqxx::row& row) {
  const auto kind = text_of(row["kind"]);
  const auto bytes = box.open(pqxx::binarystring{row["sealed"]}.str(),
                              sealing_context(id, kind));
  return bytes ? signing_key_of(kind, *bytes) : std::nullopt;
}

signature_scheme scheme_or_default(const std::string& signature) {
  const auto read = parse_signature_scheme(signature);
  const auto* scheme = std::get_if<signature_scheme>(&read);
  return scheme ? *scheme : signature_scheme{};
}

} // namespace

std::variant<signing_key, std::string>
adopt_secret(const std::string& signature, const signing_key& secret) {
  return scheme_or_default(signature).adopt(secret);
}

std::optional<std::vector<live_secret>>
list_secrets(catalog& db, const uuid& id, bool asymmetric) {
  const auto box = box_in_force(db.state().keys);
  return db.state().link.run(
      [&](transaction& work) -> std::optional<std::vector<live_secret>> {
        const auto found = work.exec_params(
            "select id, tenant, signature from postrider.endpoint "
            "where public_id = $1::uuid and deleted_at is null",
            to_string(id));
        if (found.empty())
          return std::nullopt;
        std::vector<live_secret> out;
        for (const auto& row :
             work.exec_params(live_sql, found[0][0].as<std::int64_t>(),
                              kinds_with(asymmetric)))
          out.push_back({read_secret_row(row), open_key(*box, id, row)});
        if (!asymmetric && out.size() > 1
            && !honours_grace_period(
                scheme_or_default(text_of(found[0]["signature"]))))
          out.erase(out.begin() + 1, out.end());
        if (!asymmetric)
          note(work, db.state().by, "endpoint.secret_shown",
               endpoint_public_id(id), text_of(found[0]["tenant"]), {});
        return out;
      });
}

secret_rotation rotate_secret(catalog& db, transaction& work, const uuid& id,
                              const any_signing_key& fresh,
                              std::chrono::seconds grace,
                              std::optional<std::int64_t> expected) {
  const auto kind = keep(fresh).kind;
  const std::string all = kinds_with(kind == kinds::v1a);
  using verdict = secret_rotation::verdict;
  secret_rotation out;
  const auto found = work.exec_params(lock_endpoint_sql, to_string(id));
  if (found.empty()) {
    out.what = verdict::no_endpoint;
    return out;
  }
  const auto key = found[0]["id"].as<std::int64_t>();
  refuse_broker_change(db.state().by, text_of(found[0]["url"]));
  if (expected && *expected != found[0]["version"].as<std::int64_t>()) {
    out.what = verdict::other_version;
    return out;
  }
  out.stored = fresh;
  if (const auto* shared = std::get_if<signing_key>(&fresh)) {
    const auto adopted = adopt_secret(text_of(found[0]["signature"]), *shared);
    if (const auto* why = std::get_if<std::string>(&adopted)) {
      out.what = verdict::no_room_for_text;
      out.refusal = *why;
      return out;
    }
    out.stored = std::get<signing_key>(adopted);
  }
  work.exec_params0(forget_secrets_sql, key, grace.count(), all);
  const auto scheme = kind == kinds::v1a
                          ? signature_scheme{}
                          : scheme_or_default(text_of(found[0]["signature"]));
  // Previous secrets that sign nothing are kept for their grace period, so that
  // they sign again if `signature` is changed. They are not shown or counted.
  const bool previous_sign = honours_grace_period(scheme);
  const auto before = work.exec_params(live_sql, key, all);
  if (std::ssize(before) >= secret_rotation::most) {
    if (previous_sign) {
      out.what = verdict::too_many;
      return out;
    }
    work.exec_params0(forget_oldest_sql, key, all);
  }
  if (!before.empty()) // so there is a grace period
    out.warnings = rotation_warnings(scheme);
  work.exec_params0(end_sql, key, grace.count(), all);
  add_signing_key({work, db.state().keys, key, id}, out.stored);
  out.version = work.exec_params1(touch_sql, key)[0].as<std::int64_t>();
  note(work, db.state().by, "endpoint.secret_rotated", endpoint_public_id(id),
       text_of(found[0]["tenant"]),
       {"", fmt::format(R"({{"grace_seconds":{}}})", grace.count())});
  for (const auto& row : work.exec_params(live_sql, key, all))
    if (previous_sign || out.live.empty())
      out.live.push_back(read_secret_row(row));
  return out;
}

secret_rotation rotate_secret(catalog& db, const uuid& id,
                              const any_signing_key& fresh,
                              std::chrono::seconds grace,
                              std::optional<std::int64_t> expected) {
  return db.state().link.run([&](transaction& work) {
    return rotate_secret(db, work, id, fresh, grace, expected);
  });
}

secret_rotation preview_rotation(catalog& db, const uuid& id,
                                 const any_signing_key& fresh,
                                 std::chrono::seconds grace,
                                 std::optional<std::int64_t> expected) {
  return db.state().link.run([&](transaction& work) {
    work.exec0("savepoint preview");
    auto out = rotate_secret(db, work, id, fresh, grace, expected);
    work.exec0("rollback to preview");
    return out;
  });
}

} // namespace postrider::store
