#include "store/catalog/declared/declarations.hpp"

#include "store/catalog/declared/definition_history.hpp"
#include "store/catalog/declared/prune.hpp"
#include "store/catalog/declared/reconcile.hpp"
#include "store/catalog/older_node.hpp"
#include "store/catalog/tenants/tenant_reuse.hpp"

#include <utility>

namespace postrider::store {

namespace {

constexpr int max_apply_attempts = 5;

// Waiting for another node's turn takes longer than for an ordinary lock.
constexpr const char* declarations_lock_sql = R"(
set local lock_timeout = '60s';
select pg_advisory_xact_lock(7305452040);
set local lock_timeout = '5s';
savepoint declarations)";

/// One attempt, inside its transaction.
struct apply_transaction {
  catalog& db;
  const std::vector<declaration>& declared;
  const apply_options& options;
  std::vector<resource_change> changes = {};
  std::vector<deleted_endpoint> deleted = {};
  std::optional<std::size_t> position = {}; ///< of the one being written

  void run(transaction& work) {
    work.exec(declarations_lock_sql);
    definition_history history{work, options.source, declared};
    // Pruning first frees quotas and order groups.
    const auto undeclared = find_undeclared(work, declared);
    for (const auto& one : undeclared) {
      if (!options.prune) {
        changes.push_back({resource_action::undeclared, one.label});
        continue;
      }
      changes.push_back(
          {resource_action::remove, one.label, lost_by_pruning(work, one)});
      prune(db, work, one, deleted);
      history.record_pruned(one.label);
    }
    for (position = 0; *position < declared.size(); ++*position)
      write(work, history, declared[*position]);
    position.reset();
    history.record_source(declared);
    if (options.dry_run) {
      work.exec0("rollback to savepoint declarations");
      deleted.clear();
    }
  }

  void write(transaction& work, definition_history& history,
             const declaration& one) {
    if (!options.force && history.is_outdated(one)) {
      changes.push_back({resource_action::outdated, one.label(), {}, position});
      return;
    }
    auto change = std::visit(
        [&](const auto& wanted) { return reconcile(db, work, wanted); },
        one.content);
    history.record_applied(one);
    if (change)
      changes.push_back(
          {change->action, one.label(), std::move(change->fields), position});
  }
};

/// Clears what deleted tenants left under the ids that are about to be created.
void release_tenant_ids(catalog& db, const std::vector<declaration>& declared) {
  std::vector<std::string> ids;
  for (const auto& one : declared)
    if (const auto* tenant = std::get_if<declared_tenant>(&one.content))
      ids.push_back(tenant->id);
  const auto missing = db.state().link.run([&](transaction& work) {
    return work.exec_params("select unnest($1::text[]) collate \"C\" "
                            "except select id from postrider.tenant",
                            text_array(ids));
  });
  for (const auto& row : missing)
    if (!release_tenant_id(db, text_of(row[0])))
      throw error{error::kind::transient,
                  "the data of the deleted tenant " + text_of(row[0])
                      + " is still being removed: try again"};
}

/// The catalog's conflicts start with `field: ` where they concern one.
resource_rejection rejection_of(const error& cause,
                                std::optional<std::size_t> position) {
  const std::string text = cause.what();
  const auto end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz_");
  const bool names_field = end != text.npos && text.substr(end, 2) == ": ";
  return {position, names_field ? text.substr(0, end) : "",
          names_field ? text.substr(end + 2) : text,
          dynamic_cast<const older_node_running*>(&cause) != nullptr};
}

} // namespace

std::string declaration::label() const {
  if (const auto* tenant = std::get_if<declared_tenant>(&content))
    return "tenant " + tenant->id;
  if (const auto* type = std::get_if<declared_event_type>(&content))
    return "event_type " + type->name;
  if (const auto* source = std::get_if<webhook_source_definition>(&content))
    return "source " + source->id;
  const auto& endpoint = std::get<declared_endpoint>(content);
  return "endpoint " + endpoint.tenant + "/" + endpoint.uid;
}

apply_result apply_declarations(catalog& db,
                                const std::vector<declaration>& declared,
                                const apply_options& options) {
  if (!options.dry_run)
    release_tenant_ids(db, declared);
  for (int attempt = 1;; ++attempt) {
    apply_transaction applying{db, declared, options};
    try {
      db.state().link.run([&](transaction& work) { applying.run(work); });
    } catch (const error& cause) {
      if (cause.what_kind() == error::kind::conflict)
        return {{}, rejection_of(cause, applying.position)};
      // Writing several endpoints can deadlock with a circuit breaker.
      if (cause.what_remedy() != remedy::again || attempt == max_apply_attempts)
        throw;
      continue;
    }
    if (!applying.deleted.empty())
      cancel_open(db.state().link, applying.deleted);
    return {std::move(applying.changes), {}};
  }
}

} // namespace postrider::store
