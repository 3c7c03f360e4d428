#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/declared/endpoint_difference.hpp"
#include "store/catalog/declared/reconcile.hpp"

#include <nlohmann/json.hpp>

namespace postrider::store {

namespace {

constexpr std::size_t generated_secret_size = 32;

constexpr const char* mark_managed_sql =
    "update postrider.endpoint set managed = true where public_id = $1::uuid";

/// Lists each rule that differs.
void compare_health_rules(std::vector<field_change>& changes,
                          const std::string& before, const std::string& after) {
  const auto old_rules = nlohmann::json::parse(before, nullptr, false);
  if (after.empty() || !old_rules.is_object())
    return compare_hidden(changes, "health_rules", before, after, "(JSON)");
  const auto new_rules = nlohmann::json::parse(after);
  for (const auto& rule : new_rules.items())
    compare_field(changes, "health_rules." + rule.key(),
                  old_rules.value(rule.key(), nlohmann::json{}).dump(),
                  rule.value().dump());
}

uuid create_declared(catalog& db, transaction& work,
                     const declared_endpoint& wanted) {
  const auto secret =
      wanted.secret
          ? wanted.secret
          : signing_key::from_bytes(random_bytes(generated_secret_size));
  const auto row = create_endpoint(db, work, wanted.tenant, wanted.uid,
                                   wanted.fields, {secret.value()});
  if (!row)
    throw error{error::kind::conflict,
                "tenant: " + wanted.tenant
                    + " does not exist (declare it with [[tenant]])"};
  return row->id;
}

} // namespace

std::optional<resource_change> reconcile(catalog& db, transaction& work,
                                         const declared_endpoint& wanted) {
  const auto row = find_endpoint_by_uid(work, wanted.tenant, wanted.uid);
  const auto stored = row.value_or(endpoint_row{});
  const auto secrets =
      row ? read_stored_secrets(db, work, *row) : stored_secrets{};
  auto [patch, fields] = compare_endpoint(stored, secrets, wanted.fields);
  if (const auto supplied = wanted.fields.profile_fields.value_or("");
      supplied != stored.profile_fields) {
    patch.profile = wanted.fields.profile;
    patch.profile_fields = supplied;
  }
  const bool has_patch = !fields.empty() || patch.profile_fields;
  const auto secret = wanted.secret ? wanted.secret->text() : secrets.signing;
  compare_hidden(fields, "secret", secrets.signing, secret);
  const auto rules = wanted.fields.health_rules.value_or("");
  const bool new_rules = rules != stored.health_rules;
  compare_health_rules(fields, stored.health_rules, rules);
  if (new_rules)
    patch.health_rules = rules;

  const auto id = row ? row->id : create_declared(db, work, wanted);
  if (row && (has_patch || new_rules))
    change_endpoint(db, work, id, patch, {});
  if (row && wanted.secret && secret != secrets.signing)
    rotate_declared_secret(db, work, id, *wanted.secret);
  if (!stored.managed)
    work.exec_params0(mark_managed_sql, to_string(id));
  if (row && new_rules)
    note(work, db.state().by, "endpoint.health_rules_changed",
         endpoint_public_id(id), wanted.tenant, {stored.health_rules, rules});
  return change_of(row ? std::optional{row->managed} : std::nullopt,
                   std::move(fields));
}

} // namespace postrider::store
