#include "core/crypto/base64.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/http/header_names.hpp"
#include "core/public_id.hpp"
#include "core/svix_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/declared/endpoint_difference.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/catalog/endpoints/catalog_secrets.hpp"
#include "store/catalog/endpoints/endpoint_batch.hpp"
#include "store/catalog/endpoints/endpoint_ordering.hpp"
#include "store/catalog/imports/import_batch.hpp"
#include "store/catalog/older_node.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

constexpr std::chrono::hours imported_secret_grace{24};

// By its key, its uid, or its URL if it was imported without an id. The range
// selects the index on uids even if the table has no statistics yet.
constexpr const char* match_import_sql = R"(
select public_id, tenant from postrider.endpoint where id = coalesce(
  (select endpoint from postrider.imported_endpoint
   where tenant = $1 and key = $2),
  (select id from postrider.endpoint
   where tenant = $1 and uid between $3 and $3 and deleted_at is null
   order by uid limit 1),
  (select endpoint from postrider.imported_endpoint
   where tenant = $1 and key = $4)))";

constexpr const char* match_own_id_sql = R"(
select public_id, tenant, deleted_at is null from postrider.endpoint
where public_id = $1::uuid)";

constexpr const char* link_import_sql = R"(
insert into postrider.imported_endpoint (tenant, key, endpoint)
select e.tenant, u.key, e.id
from unnest($1::uuid[], $2::text[]) as u(id, key),
  lateral (select tenant, id from postrider.endpoint
           where public_id = u.id offset 0) as e
on conflict (key, tenant) do update set endpoint = excluded.endpoint)";

constexpr const char* count_group_sql = R"(
select count(*) from postrider.endpoint
where tenant = $1 and order_group = $2 and deleted_at is null)";

void link_imported(transaction& work, const std::vector<endpoint_row>& rows,
                   const std::vector<std::string>& keys) {
  std::vector<std::string> ids;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (is_svix_id("ep_", keys[i]))
      require_feature(work, "svix_ids", "an id from Svix");
    ids.push_back(to_string(rows[i].id));
  }
  work.exec_params0(link_import_sql, text_array(ids), text_array(keys));
}

void operate_imported(import_batch& batch, const endpoint_row& row,
                      health_action action, const std::string& why) {
  const auto key = batch.work.exec_params1(
      "select id from postrider.endpoint where public_id = $1::uuid",
      to_string(row.id));
  operate_endpoint(batch.work, key[0].as<std::int64_t>(), row.id, action, why);
  note(batch.work, batch.db.state().by,
       action == health_action::pause     ? "endpoint.paused"
       : action == health_action::disable ? "endpoint.disabled"
                                          : "endpoint.enabled",
       endpoint_public_id(row.id), row.tenant, {});
}

std::optional<signing_key> secret_for(const endpoint_import& wanted,
                                      const std::string& signature) {
  if (!wanted.secret)
    return std::nullopt;
  const auto adopted = adopt_secret(signature, *wanted.secret);
  if (const auto* why = std::get_if<std::string>(&adopted))
    reject_import("secret: " + *why);
  return std::get<signing_key>(adopted);
}

/// Sets or removes the headers of these names, according to `given`.
std::vector<header> replace_headers(std::vector<header> stored,
                                    const std::vector<std::string>& names,
                                    const std::vector<header>& given) {
  for (const auto& name : names) {
    const auto named = [&](const header& one) {
      return same_header_name(one.name, name);
    };
    std::erase_if(stored, named);
    std::ranges::copy_if(given, std::back_inserter(stored), named);
  }
  if (stored.size() > most_headers)
    reject_import("headers: must contain at most 50 headers");
  return stored;
}

class endpoint_importer {
public:
  endpoint_importer(import_batch& batch, const endpoint_import& wanted,
                    import_result& result)
      : batch_{batch},
        work_{batch.work},
        wanted_{wanted},
        result_{result},
        url_key_{"url " + encode_hex(sha256(wanted.fields.url.value_or("")))},
        key_{wanted.id.empty() ? url_key_ : wanted.id} {}

  void run() {
    result_.tenant = wanted_.tenant;
    if (batch_.step.new_tenants.contains(wanted_.tenant)) {
      result_.tenant_created = !batch_.step.added.contains(wanted_.tenant);
      return create();
    }
    const auto match = find_match();
    // A deleted tenant's endpoints are renamed when its id is used again.
    const bool known = !match.empty() && text_of(match[0][1]) == wanted_.tenant;
    if (known) {
      if (const auto row = find_endpoint(work_, id_of(match[0][0])))
        return compare_with(*row);
      result_.differences.emplace_back("it was deleted in Postrider");
      if (!batch_.overwrites(result_))
        return;
    }
    if (!match.empty())
      require_free_uid();
    create();
  }

private:
  pqxx::result find_match() {
    auto match = work_.exec_params(match_import_sql, wanted_.tenant, key_,
                                   wanted_.uid, url_key_);
    if (const auto id = parse_endpoint_id(wanted_.id)) {
      auto own = work_.exec_params(match_own_id_sql, to_string(*id));
      by_own_id_ = !own.empty() && text_of(own[0][1]) == wanted_.tenant
                   && (own[0][2].as<bool>() || match.empty());
      if (by_own_id_)
        return own;
    }
    return match;
  }

  void use_limit(import_limit limit, int queued = 0) {
    if (limit.free <= queued)
      reject_import(limit.detail);
    result_.limits.push_back(std::move(limit));
  }

  void use_quota() {
    const int most = batch_.endpoint_quota;
    if (most == 0)
      return;
    int used = 0;
    if (!batch_.step.new_tenants.contains(wanted_.tenant)) {
      auto& count = batch_.tenants[wanted_.tenant];
      if (!count)
        count = batch_.db.state().counts.count(
            work_, wanted_.tenant,
            batch_.mode.dry_run ? 0 : most - batch_.size);
      used = count.value_or(0);
    }
    use_limit({"tenant " + wanted_.tenant, most - used,
               fmt::format("{} (limits.tenant_endpoints)",
                           quota_reached{most, "endpoints"}.what())},
              batch_.step.added[wanted_.tenant]);
  }

  void use_group(const endpoint_fields& fields) {
    const auto group = fields.order_group.value_or("");
    if (group.empty())
      return;
    const auto used =
        work_.exec_params1(count_group_sql, wanted_.tenant, group);
    use_limit({fmt::format("group {} {}", wanted_.tenant, group),
               max_group_members - used[0].as<int>(),
               fmt::format("order_group: `{}` already has {} endpoints", group,
                           max_group_members)});
  }

  /// Returns the stored values of the hidden headers, and reports the rest.
  std::vector<header> hidden_headers_in(const std::vector<header>& stored) {
    std::vector<header> out;
    for (const auto& name : wanted_.hidden_headers) {
      const auto found = std::ranges::find_if(stored, [&](const header& one) {
        return same_header_name(one.name, name);
      });
      if (found != stored.end())
        out.push_back(*found);
      else
        result_.omitted.push_back(
            fmt::format("header {}: its value is hidden, so set it", name));
    }
    return out;
  }

  void operate(const endpoint_row& row, health_action action) {
    operate_imported(batch_, row, action, "");
  }

  void create() {
    use_quota();
    use_group(wanted_.fields);
    hidden_headers_in(value_or_zero(wanted_.fields.headers));
    result_.outcome = "created";
    result_.secret_generated = !wanted_.secret;
    result_.held = wanted_.hold || !result_.omitted.empty();
    ++batch_.step.added[wanted_.tenant];
    batch_.step.queued.push_back({&wanted_, &result_, key_});
  }

  void require_free_uid() {
    if (find_endpoint_by_uid(work_, wanted_.tenant, wanted_.uid))
      reject_import("uid: is used by another endpoint of this tenant");
  }

  /// The stated fields that differ.
  endpoint_fields changed_fields(const endpoint_row& row,
                                 const stored_secrets& secrets) {
    auto stated = wanted_.stated(row.profile);
    if (by_own_id_ && stated.uid == wanted_.id)
      stated.uid.reset();
    if (!wanted_.only_headers.empty())
      stated.headers = replace_headers(secrets.headers, wanted_.only_headers,
                                       value_or_zero(stated.headers));
    for (auto& kept : hidden_headers_in(secrets.headers))
      if (stated.headers && !find_header(*stated.headers, kept.name))
        stated.headers->push_back(std::move(kept));
    if (row.auth_from_url && !stated.auth && stated.url != row.url)
      stated.auth.emplace();
    auto patch = compare_endpoint(row, secrets, stated).patch;
    if (!stated.certificate)
      patch.certificate.reset();
    patch.auth_from_url = wanted_.fields.auth_from_url;
    if (patch.health_policy)
      patch.health_rules = stated.health_rules;
    if (stated.metadata && !same_json(*stated.metadata, row.metadata))
      patch.metadata = stated.metadata;
    if (stated.uid != row.uid)
      patch.uid = stated.uid;
    for_each_endpoint_field(
        [this](const endpoint_field& field, const auto& value) {
          differs_if(value.has_value(), field.name);
        },
        patch);
    differs_if(patch.auth.has_value(), "auth");
    differs_if(patch.certificate.has_value(), "client_certificate");
    differs_if(patch.metadata.has_value(), "metadata");
    differs_if(patch.uid.has_value(), "uid");
    return patch;
  }

  bool differs_if(bool condition, std::string_view name) {
    if (condition)
      result_.differences.emplace_back(name);
    return condition;
  }

  bool has_other_state(const health_view& health) const {
    const auto& state = wanted_.state;
    return !state.empty()
           && ((state == "disabled") != (health.state == health_state::disabled)
               || (state == "paused" && !health.paused));
  }

  void change_state(const endpoint_row& row) {
    if (wanted_.state == "paused")
      operate(row, health_action::pause);
    if (wanted_.state == "disabled")
      operate(row, health_action::disable);
    else if (row.health.state == health_state::disabled)
      operate(row, health_action::enable);
  }

  void change_fields(const endpoint_row& row, endpoint_fields patch) {
    if (patch.uid)
      require_free_uid();
    if (const auto errors = wanted_.check_change(row, patch); !errors.empty())
      reject_import(fmt::format("{}", fmt::join(errors, "; ")));
    use_group(patch);
    change_endpoint(batch_.db, work_, row.id, patch, {});
  }

  void change_secret(const uuid& id, const signing_key& secret) {
    const auto verdict =
        rotate_secret(batch_.db, work_, id, secret, imported_secret_grace, {})
            .what;
    if (verdict == secret_rotation::verdict::too_many)
      reject_import("secret: the endpoint has too many unexpired secrets");
    if (verdict != secret_rotation::verdict::rotated)
      reject_import("secret: does not fit the endpoint's signature");
  }

  void compare_with(const endpoint_row& row) {
    const bool by_url = row.import_key.starts_with("url ");
    const bool new_key = differs_if(!by_own_id_ && row.import_key != key_
                                        && (by_url || key_ != row.uid),
                                    "id");
    if (new_key && !by_url && !row.import_key.empty()
        && row.import_key != row.uid)
      reject_import("uid: belongs to the imported endpoint " + row.import_key);
    const auto secrets = read_stored_secrets(batch_.db, work_, row);
    auto patch = changed_fields(row, secrets);
    const bool new_fields = !result_.differences.empty();
    const auto secret = secret_for(
        wanted_, patch.profile
                     ? wanted_.fields.signature.value_or(row.signature)
                     : patch.signature.value_or(row.signature));
    const bool new_secret =
        differs_if(secret && secret->text() != secrets.signing, "secret");
    const bool new_state = differs_if(has_other_state(row.health), "state");
    if (!batch_.overwrites(result_))
      return;
    if (row.managed)
      reject_import("it is managed by a configuration file");
    if (new_key) {
      work_.exec_params0("delete from postrider.imported_endpoint "
                         "where tenant = $1 and key = $2",
                         row.tenant, row.import_key);
      link_imported(work_, {row}, {key_});
    }
    if (new_fields)
      change_fields(row, std::move(patch));
    if (new_secret && secret)
      change_secret(row.id, *secret);
    if (new_state)
      change_state(row);
  }

  import_batch& batch_;
  transaction& work_;
  const endpoint_import& wanted_;
  import_result& result_;
  std::string url_key_;
  std::string key_;
  bool by_own_id_ = false; ///< the item has the id that Postrider gave
};

} // namespace

void create_queued_endpoints(import_batch& batch) {
  const auto& queued = batch.step.queued;
  if (queued.empty())
    return;
  std::vector<batched_endpoint> endpoints;
  std::vector<std::string> keys;
  for (const auto& one : queued) {
    const auto& wanted = *one.wanted;
    const auto secret =
        wanted.secret
            ? secret_for(wanted, wanted.fields.signature.value_or("v1"))
            : signing_key::from_bytes(random_bytes(32));
    endpoints.push_back({wanted.tenant, wanted.fields, secret.value(),
                         wanted.state == "disabled" ? first_state::disabled
                                                    : first_state::enabled});
    endpoints.back().fields.uid = wanted.uid;
    keys.push_back(one.key);
  }
  const auto rows = create_endpoints(batch.db, batch.work, endpoints);
  link_imported(batch.work, rows, keys);
  for (std::size_t i = 0; i < rows.size(); ++i)
    if (const bool held = queued[i].result->held;
        held || queued[i].wanted->state == "paused")
      operate_imported(batch, rows[i], health_action::pause,
                       held ? "a setting could not be imported" : "");
}

void import_one(import_batch& batch, const endpoint_import& wanted,
                import_result& result) {
  endpoint_importer{batch, wanted, result}.run();
}

} // namespace postrider::store
