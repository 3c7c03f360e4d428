#include "store/catalog/access/portal_links.hpp"

#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/foreign.hpp"
#include "store/catalog/fresh_id.hpp"
#include "store/catalog/older_node.hpp"

#include <fmt/core.h>

namespace postrider::store {

namespace {

const std::string select_link_sql = R"(
select public_id, tenant, read_only,
       postrider.epoch_ms(expires_at) as expires_at
from postrider.portal_link where expires_at > now() and )";

// Keeps the newest $2 unexpired links. Retention deletes the expired links of
// tenants that create no more.
constexpr const char* trim_links_sql = R"(
delete from postrider.portal_link
where tenant = $1 and (expires_at <= now() or id <= (
  select id from postrider.portal_link where tenant = $1 and expires_at > now()
  order by id desc offset $2::int4 limit 1)))";

constexpr const char* insert_link_sql = R"(
insert into postrider.portal_link
  (public_id, digest, tenant, read_only, session, expires_at)
values ($1::uuid, $2, $3, $4, $5, now() + $6::int8 * interval '1 s')
returning public_id, tenant, read_only,
          postrider.epoch_ms(expires_at) as expires_at)";

// Without a grace period the link must also be invalid for a transaction whose
// now() is earlier than this one's.
constexpr const char* revoke_links_sql = R"(
update postrider.portal_link
set expires_at = case when $4::int8 = 0 then '-infinity'
                 else least(expires_at, now() + $4::int8 * interval '1 s') end
where tenant = $1 and expires_at > now()
  and ($2::uuid is null or public_id = $2::uuid)
  and (cardinality($3::text[]) = 0 or session = any($3::text[])))";

std::optional<portal_link_row> first_link(const pqxx::result& rows) {
  if (rows.empty())
    return std::nullopt;
  const auto row = rows[0];
  return portal_link_row{id_of(row["public_id"]), text_of(row["tenant"]),
                         row["read_only"].as<bool>(),
                         time_of(row["expires_at"])};
}

/// Serializes changes of a tenant's links. False if there is no such tenant.
bool lock_links_of(transaction& work, const std::string& tenant) {
  return !work.exec_params("select from postrider.tenant where id = $1 "
                           "for no key update",
                           tenant)
              .empty();
}

} // namespace

std::optional<portal_link_row> create_portal_link(catalog& db,
                                                  const new_portal_link& link) {
  return db.state().link.run(
      [&](transaction& work) -> std::optional<portal_link_row> {
        if (!lock_links_of(work, link.tenant))
          return std::nullopt;
        require_feature(work, "portal", "the portal");
        work.exec_params0(trim_links_sql, link.tenant,
                          portal_link_row::max_per_tenant - 1);
        const auto id = fresh_id();
        auto created = first_link(work.exec_params(
            insert_link_sql, to_string(id), pqxx::binarystring{link.digest},
            link.tenant, link.read_only, link.session, link.lifetime.count()));
        note(work, db.state().by, "portal_link.created",
             portal_link_public_id(id), link.tenant,
             {"", fmt::format(R"({{"read_only":{},"expires_in_seconds":{}}})",
                              link.read_only, link.lifetime.count())});
        return created;
      });
}

std::optional<portal_link_row> find_portal_link(catalog& db, const uuid& id) {
  return db.state().link.run([&](transaction& work) {
    return first_link(work.exec_params(select_link_sql + "public_id = $1::uuid",
                                       to_string(id)));
  });
}

std::optional<portal_link_row> find_portal_token(catalog& db,
                                                 const std::string& digest) {
  return db.state().link.run([&](transaction& work) {
    return first_link(work.exec_params(select_link_sql + "digest = $1",
                                       pqxx::binarystring{digest}));
  });
}

std::optional<std::int64_t>
revoke_portal_links(catalog& db, const portal_revocation& which) {
  refuse_foreign(db.state().by, which.tenant);
  std::optional<std::string> link;
  if (which.link)
    link = to_string(*which.link);
  return db.state().link.run(
      [&](transaction& work) -> std::optional<std::int64_t> {
        if (!lock_links_of(work, which.tenant))
          return std::nullopt;
        const std::int64_t count =
            work.exec_params0(revoke_links_sql, which.tenant, link,
                              text_array(which.sessions), which.grace.count())
                .affected_rows();
        if (count > 0)
          note(work, db.state().by, "portal_link.revoked",
               which.link ? portal_link_public_id(*which.link) : which.tenant,
               which.tenant,
               {"", fmt::format(R"({{"count":{},"grace_seconds":{}}})", count,
                                which.grace.count())});
        return count;
      });
}

} // namespace postrider::store
