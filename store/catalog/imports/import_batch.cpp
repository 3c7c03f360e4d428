#include "store/catalog/imports/import_batch.hpp"

#include "core/json/json_tree.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/older_node.hpp"

namespace postrider::store {

namespace {

// Imports take turns. Their tables grow faster than statistics are gathered,
// and a trigger would keep the scan that it planned while they were small.
constexpr const char* begin_import_sql = R"(
select pg_advisory_xact_lock(7305452090);
set local enable_seqscan = off)";

// Like every writer, locks tenants before the lock on endpoint versions.
constexpr const char* lock_tenants_sql = R"(
select id from postrider.tenant where id = any($1::text[])
order by id for no key update)";

constexpr const char* add_tenants_sql = R"(
insert into postrider.tenant (id) select unnest($1::text[])
on conflict (id) do nothing returning id)";

constexpr const char* deleted_tenants_sql = R"(
select t.id from unnest($1::text[]) as t(id)
where (select true from postrider.tenant where id = t.id) is null
  and (select true from postrider.audit_log where tenant = t.id
       order by tenant, at limit 1))";

std::string tenant_array(const std::vector<import_item>& items) {
  std::vector<std::string> out;
  for (const auto& [what, result] : items) {
    if (!result.errors.empty())
      continue;
    if (const auto* endpoint = std::get_if<endpoint_import>(&what))
      out.push_back(endpoint->tenant);
    if (const auto* app = std::get_if<application_import>(&what))
      out.push_back(app->tenant);
  }
  return text_array(out);
}

/// Keeps `create_endpoint` from counting a tenant's endpoints for every item.
class suspended_quota {
public:
  explicit suspended_quota(int& quota)
      : quota_{quota}, value_{std::exchange(quota, 0)} {}
  ~suspended_quota() { quota_ = value_; }
  suspended_quota(const suspended_quota&) = delete;
  suspended_quota& operator=(const suspended_quota&) = delete;

  int value() const { return value_; }

private:
  int& quota_;
  int value_;
};

void add_missing_tenants(import_batch& batch,
                         std::span<import_item* const> items) {
  std::vector<std::string> missing;
  for (const auto* item : items)
    if (const auto* endpoint = std::get_if<endpoint_import>(&item->what);
        endpoint && !batch.tenants.contains(endpoint->tenant))
      require_id_support(batch.work, missing.emplace_back(endpoint->tenant));
  if (missing.empty())
    return;
  const auto created = difference_of(std::nullopt, std::optional{tenant_row{}});
  std::vector<audit_change> changes;
  for (const auto& row :
       batch.work.exec_params(add_tenants_sql, text_array(missing))) {
    const auto id = text_of(row[0]);
    batch.step.new_tenants.insert(id);
    changes.push_back({id, id, created});
  }
  // Someone else may just have created one.
  batch.work.exec_params(lock_tenants_sql, text_array(missing));
  note_each(batch.work, batch.db.state().by, "tenant.created", changes);
}

/// Applies all of the items or none, and returns the error if there is one.
std::optional<std::string>
import_together(import_batch& batch, std::span<import_item* const> items) {
  batch.step = {};
  std::optional<std::string> rejection;
  try {
    add_missing_tenants(batch, items);
    for (auto* item : items)
      std::visit([&](const auto& one) { import_one(batch, one, item->result); },
                 item->what);
    create_queued_endpoints(batch);
  } catch (const error& cause) {
    if (cause.what_kind() != error::kind::conflict)
      throw;
    rejection = cause.what();
  } catch (const pqxx::sql_error& cause) {
    // A repeated key, bad data, a constraint or a trigger. The message can
    // quote a secret.
    const auto& state = cause.sqlstate();
    if (state != "21000" && !state.starts_with("22") && !state.starts_with("23")
        && state != "P0001")
      throw;
    rejection = "the database rejected it with SQLSTATE " + state;
  }
  if (batch.mode.dry_run || rejection) {
    batch.work.exec("rollback to item");
    return rejection;
  }
  batch.work.exec("release item; savepoint item");
  for (const auto& [tenant, added] : batch.step.added)
    if (auto& count = batch.tenants[tenant])
      *count += added;
  return std::nullopt;
}

/// The size of an order group is checked one member at a time.
bool can_go_together(const import_item* item) {
  const auto* endpoint = std::get_if<endpoint_import>(&item->what);
  return endpoint && !endpoint->fields.order_group;
}

void import_valid(import_batch& batch, std::span<import_item* const> items) {
  if (std::ranges::all_of(items, can_go_together)) {
    if (!import_together(batch, items))
      return;
    for (auto* item : items)
      item->result = {};
  }
  for (auto* const& item : items)
    if (auto rejection = import_together(batch, {&item, 1}))
      item->result.errors.push_back(*std::move(rejection));
}

} // namespace

bool same_json(std::string_view a, std::string_view b) {
  if (a == b || a.empty() || b.empty())
    return a == b;
  const json_tree left{a};
  const json_tree right{b};
  return left.fits() && right.fits()
         && std::is_eq(postrider::compare(left.root(), right.root()));
}

std::vector<std::string>
deleted_tenants(catalog& db, const std::vector<import_item>& items) {
  const auto rows = db.state().link.run([&](transaction& work) {
    walk_only(work);
    return work.exec_params(deleted_tenants_sql, tenant_array(items));
  });
  std::vector<std::string> out;
  out.reserve(rows.size());
  for (const auto& row : rows)
    out.push_back(text_of(row[0]));
  return out;
}

void import_items(catalog& db, std::vector<import_item>& items,
                  import_mode mode) {
  const suspended_quota quota{db.state().quota.endpoints};
  db.state().link.run([&](transaction& work) {
    import_batch batch{db, work, mode, quota.value(),
                       static_cast<int>(items.size())};
    work.exec(begin_import_sql);
    for (const auto& row :
         work.exec_params(lock_tenants_sql, tenant_array(items)))
      batch.tenants.try_emplace(text_of(row[0]));
    work.reuse_plans();
    work.exec("savepoint item");
    std::vector<import_item*> valid;
    for (auto& item : items)
      if (item.result.errors.empty())
        valid.push_back(&item);
    import_valid(batch, valid);
  });
}

} // namespace postrider::store
