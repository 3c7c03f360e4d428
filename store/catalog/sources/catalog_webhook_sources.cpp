#include "store/catalog/sources/catalog_webhook_sources.hpp"

#include "core/crypto/signature_scheme.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/older_node.hpp"
#include "store/catalog/problems/problem_rows.hpp"
#include "store/secrets/unsuitable_secret.hpp"
#include "store/secrets/webhook_secrets.hpp"

#include <nlohmann/json.hpp>

namespace postrider::store {

namespace {

using conflict_cause = webhook_source_conflict::cause;

const std::string webhook_sources_sql = R"(
select id, s.tenant, settings, managed,
       postrider.epoch_ms(created_at) as created_at,
       postrider.epoch_ms(updated_at) as updated_at,
       case when previous_until > now()
            then postrider.epoch_ms(previous_until) end as previous_until,
       )" + problem_columns() + R"(
from postrider.webhook_source as s
left join postrider.problem as p
  on (p.endpoint, p.source, p.tenant) = (0, s.id, s.tenant)
where secrets is not null and (id = $1::text or id > $2::text)
  and ($3::text is null or s.tenant = $3::text)
order by id limit $4)";

constexpr const char* webhook_changes_sql = R"(
with asked as (
  select case when $1::int8 <= max(version) then $1::int8 else 0 end as after
  from postrider.webhook_source)
select after = 0 as is_complete, id, version, tenant, settings, secrets,
       postrider.ms_until(previous_until) as previous_left,
       (select postrider.older_node('gzip_payloads')) is null as allows_gzip
from asked left join postrider.webhook_source on version > after
order by version)";

constexpr const char* put_webhook_source_sql = R"(
insert into postrider.webhook_source as s (id, tenant, settings, secrets)
values ($1, $2, $3::jsonb, $4::bytea)
on conflict (id) do update
set tenant = excluded.tenant, settings = excluded.settings,
    secrets = excluded.secrets, updated_at = now(),
    created_at = case when s.secrets is null then now() else s.created_at end,
    previous_until = case
      when $5::bool then now() + $6::int8 * interval '1 s'
      when s.previous_until is not null
      then least(s.previous_until, now() + $6::int8 * interval '1 s') end)";

constexpr const char* delete_webhook_sources_sql = R"(
update postrider.webhook_source set secrets = null, updated_at = now()
where secrets is not null and ($1::text is null or id = $1::text)
  and ($2::text is null or tenant = $2::text)
returning id, tenant)";

std::vector<webhook_source_row>
select_webhook_sources(transaction& work, const std::optional<std::string>& id,
                       const std::optional<std::string>& after,
                       const std::optional<std::string>& tenant, int limit) {
  std::vector<webhook_source_row> out;
  for (const auto& row :
       work.exec_params(webhook_sources_sql, id, after, tenant, limit))
    out.push_back({text_of(row["id"]), text_of(row["tenant"]),
                   text_of(row["settings"]),
                   optional_time_of(row["previous_until"]),
                   row["managed"].as<bool>(), time_of(row["created_at"]),
                   time_of(row["updated_at"]), read_condition(row)});
  return out;
}

std::optional<webhook_source_row>
select_webhook_source(transaction& work, const std::string& id,
                      const std::optional<std::string>& tenant = {}) {
  auto rows = select_webhook_sources(work, id, {}, tenant, 1);
  if (rows.empty())
    return std::nullopt;
  return std::move(rows.front());
}

/// Returns the source's encrypted secrets, or an empty string if it is new. A
/// provider may still post to a deleted source's URL, so only an operator can
/// give that id to another tenant.
std::string claim_webhook_id(transaction& work, const author& by,
                             const webhook_source_definition& wanted) {
  const auto rows = work.exec_params(
      "select tenant, secrets from postrider.webhook_source where id = $1",
      wanted.id);
  const bool exists = !rows.empty() && !rows[0][1].is_null();
  const bool is_foreign = !rows.empty() && text_of(rows[0][0]) != wanted.tenant;
  if (exists && !is_foreign)
    return pqxx::binarystring{rows[0][1]}.str();
  if (exists || (is_foreign && by.tenant)
      || !work.exec_params("select from postrider.source where name = $1",
                           wanted.id)
              .empty())
    throw webhook_source_conflict{conflict_cause::id_taken,
                                  "name: " + wanted.id + " is already in use"};
  require_feature(work, "webhook_sources", "a webhook source");
  require_id_support(work, wanted.id);
  if (by.tenant && rows.empty()
      && work.exec_params1("select count(*) from postrider.webhook_source "
                           "where tenant = $1",
                           wanted.tenant)[0]
                 .as<int>()
             >= webhook_source_row::max_per_tenant)
    throw quota_reached{webhook_source_row::max_per_tenant, "source ids"};
  return {};
}

void check_kept_secret(const std::string& signature, std::string_view secret) {
  const auto read = parse_signature_scheme(signature);
  const auto* scheme = std::get_if<signature_scheme>(&read);
  if (const auto why = scheme ? scheme->key_error(secret) : std::nullopt)
    throw unsuitable_secret{*why};
}

void note_webhook_source(transaction& work, const author& by,
                         const webhook_source_write& change) {
  const auto& [before, after, has_new_secret] = change;
  if (!before)
    return note(work, by, "source.created", after.id, after.tenant,
                {"", after.settings});
  if (before->settings != after.settings)
    note(work, by, "source.changed", after.id, after.tenant,
         {before->settings, after.settings});
  if (has_new_secret || before->previous_until != after.previous_until)
    note(work, by, "source.secret_rotated", after.id, after.tenant, {});
}

} // namespace

webhook_source_write
put_webhook_source(catalog& db, transaction& work,
                   const webhook_source_definition& wanted) {
  if (work.exec_params(
              "select from postrider.tenant where id = $1 for key share",
              wanted.tenant)
          .empty())
    throw webhook_source_conflict{conflict_cause::unknown_tenant,
                                  "tenant: " + wanted.tenant
                                      + " does not exist"};
  work.exec(lock_webhook_sources_sql);
  auto sealed = claim_webhook_id(work, db.state().by, wanted);
  webhook_source_write out{select_webhook_source(work, wanted.id), {}};
  const auto settings = nlohmann::json::parse(wanted.settings);
  require_type_support(work, settings.value("type_prefix", ""));
  const auto stored =
      nlohmann::json::parse(out.before ? out.before->settings : "{}");
  if (settings.contains("signature") && !stored.contains("signature"))
    require_feature(work, "signatures", "a source's signature");
  const bool keeps_provider =
      stored.contains("provider") && stored["provider"] == settings["provider"];
  for (const auto* newer : {"square", "adyen", "sendgrid", "hubspot", "meta"})
    if (settings["provider"] == newer)
      require_feature(work, "integrations",
                      std::string{"the provider "} + newer);
  for (const auto* newer : {"basic", "token"})
    if (settings["provider"] == newer)
      require_feature(work, "source_credentials",
                      std::string{"the provider "} + newer);
  if (!wanted.secret && !keeps_provider)
    throw webhook_source_conflict{conflict_cause::secret_required,
                                  "secret: is required for a new source or "
                                  "provider"};
  const auto box = box_in_force(db.state().keys);
  const auto current =
      open_webhook_secrets(*box, wanted.id, wanted.tenant, sealed).current;
  if (!wanted.secret)
    check_kept_secret(settings.value("signature", ""), current);
  out.has_new_secret = wanted.secret && *wanted.secret != current;
  const bool overlaps = out.has_new_secret && keeps_provider && !current.empty()
                        && wanted.grace != std::chrono::seconds{0};
  const bool shortens =
      wanted.grace && out.before && out.before->previous_until;
  if (out.before && !out.has_new_secret && !shortens && stored == settings) {
    out.after = *out.before;
    return out;
  }
  std::optional<std::int64_t> grace_seconds;
  if (out.has_new_secret || !keeps_provider) {
    sealed = seal_webhook_secrets(
        *box, wanted.id, wanted.tenant,
        {wanted.secret.value_or(""), overlaps ? current : ""});
    const auto grace = wanted.grace.value_or(std::chrono::hours{24});
    grace_seconds = overlaps ? grace.count() : 0;
  } else if (wanted.grace) {
    grace_seconds = wanted.grace->count();
  }
  work.exec_params0(put_webhook_source_sql, wanted.id, wanted.tenant,
                    wanted.settings, pqxx::binarystring{sealed}, overlaps,
                    grace_seconds);
  out.after =
      select_webhook_source(work, wanted.id).value_or(webhook_source_row{});
  note_webhook_source(work, db.state().by, out);
  return out;
}

stored_webhook_source
put_webhook_source(catalog& db, const webhook_source_definition& wanted) {
  return db.state().link.run([&](transaction& work) {
    auto written = put_webhook_source(db, work, wanted);
    return stored_webhook_source{std::move(written.after), !written.before};
  });
}

std::optional<webhook_source_row>
find_webhook_source(catalog& db, const std::string& id,
                    const std::optional<std::string>& tenant) {
  return db.state().link.run([&](transaction& work) {
    return select_webhook_source(work, id, tenant);
  });
}

std::vector<webhook_source_row>
list_webhook_sources(catalog& db, const std::optional<std::string>& tenant,
                     const std::string& after, int limit) {
  return db.state().link.run([&](transaction& work) {
    return select_webhook_sources(work, {}, after, tenant, limit);
  });
}

bool delete_webhook_sources(catalog& db, transaction& work,
                            const std::optional<std::string>& id,
                            const std::optional<std::string>& tenant) {
  work.exec(lock_webhook_sources_sql);
  const auto rows = work.exec_params(delete_webhook_sources_sql, id, tenant);
  for (const auto& row : rows)
    note(work, db.state().by, "source.deleted", text_of(row[0]),
         text_of(row[1]), {});
  return !rows.empty();
}

bool delete_webhook_source(catalog& db, const std::string& id,
                           const std::optional<std::string>& tenant) {
  return db.state().link.run([&](transaction& work) {
    return delete_webhook_sources(db, work, id, tenant);
  });
}

webhook_source_changes read_webhook_sources(catalog& db, std::int64_t version) {
  const auto rows = db.state().link.run([&](transaction& work) {
    return work.exec_params(webhook_changes_sql, version);
  });
  const auto box = db.state().keys ? db.state().keys->now() : nullptr;
  webhook_source_changes out;
  for (const auto& row : rows) {
    out.is_complete = row["is_complete"].as<bool>();
    out.allows_gzip = row["allows_gzip"].as<bool>();
    if (row["id"].is_null())
      continue;
    auto& one = out.rows.emplace_back();
    one.id = text_of(row["id"]);
    one.version = row["version"].as<std::int64_t>();
    one.is_deleted = row["secrets"].is_null();
    if (one.is_deleted || !box)
      continue;
    one.tenant = text_of(row["tenant"]);
    one.settings = text_of(row["settings"]);
    auto secrets = open_webhook_secrets(
        *box, one.id, one.tenant, pqxx::binarystring{row["secrets"]}.str());
    one.secret = std::move(secrets.current);
    one.previous_secret = std::move(secrets.previous);
    one.previous_left =
        std::chrono::milliseconds{row["previous_left"].as<std::int64_t>(0)};
  }
  return out;
}

} // namespace postrider::store
