#include "store/catalog/imports/import_batch.hpp"

#include "core/json/json_tree.hpp"

namespace postrider::store {

namespace {

// Imports take turns. Their tables grow faster than statistics are gathered,
// and a trigger would keep the scan that it planned while they were small.
constexpr const char* begin_import_sql = R"(
select pg_advisory_xact_lock(7305452090);
set local enable_seqscan = off; set local jit = off)";

// Like every writer, locks tenants before the lock on endpoint versions.
constexpr const char* lock_tenants_sql = R"(
select id from postrider.tenant where id = any($1::text[])
order by id for no key update)";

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

void import_or_roll_back(import_batch& batch, import_item& item) {
  auto& result = item.result;
  try {
    std::visit([&](const auto& one) { import_one(batch, one, result); },
               item.what);
  } catch (const error& cause) {
    if (cause.what_kind() != error::kind::conflict)
      throw;
    result.errors.emplace_back(cause.what());
  } catch (const pqxx::sql_error& cause) {
    // Bad data, a constraint or a trigger. The message can quote a secret.
    const auto& state = cause.sqlstate();
    if (!state.starts_with("22") && !state.starts_with("23")
        && state != "P0001")
      throw;
    result.errors.push_back("the database rejected it with SQLSTATE " + state);
  }
  if (batch.mode.dry_run || !result.errors.empty()) {
    batch.work.exec("rollback to item");
    return;
  }
  batch.work.exec("release item; savepoint item");
  if (result.tenant_created)
    batch.tenants[result.tenant] = 0;
  if (result.outcome == "created"
      && std::holds_alternative<endpoint_import>(item.what))
    if (auto& count = batch.tenants[result.tenant])
      ++*count;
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
    for (auto& item : items)
      if (item.result.errors.empty())
        import_or_roll_back(batch, item);
  });
}

} // namespace postrider::store
