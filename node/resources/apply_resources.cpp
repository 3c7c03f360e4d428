#include "node/resources/apply_resources.hpp"

#include "node/node_config.hpp"
#include "node/resources/resource_plan.hpp"
#include "store/catalog/access/audit.hpp"
#include "store/migrate/migrator.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <utility>

namespace postrider::app {

namespace {

constexpr std::chrono::minutes apply_timeout{2};

config::fault error_of(const store::resource_rejection& rejection,
                       const resource_plan& plan, const std::string& file) {
  if (!rejection.index)
    return {file, rejection.cause};
  return plan.origins.at(*rejection.index)
      .error(rejection.field.empty() ? "" : "/" + rejection.field,
             rejection.cause);
}

std::vector<config::fault> warnings_of(const store::apply_result& result,
                                       const resource_plan& plan,
                                       const std::string& file) {
  std::vector<config::fault> out;
  for (const auto& change : result.changes) {
    if (change.action == store::resource_action::outdated)
      out.push_back({plan.origins.at(change.index.value_or(0)).locations.at(""),
                     change.label
                         + " was not applied, because a newer file has changed "
                           "or pruned it (to roll back, run postrider apply)"});
    if (change.action == store::resource_action::undeclared)
      out.push_back({file, change.label
                               + " is not in this file and was kept (to delete "
                                 "it, run postrider apply --prune)"});
  }
  for (auto& one : out)
    one.warning = true;
  return out;
}

} // namespace

resource_report apply_resources(const config::reading& read,
                                store::apply_options options) {
  const auto& settings = read.whole;
  const auto plan = plan_resources(read.resources, settings);
  if (!plan.errors.empty())
    return {{}, plan.errors, {}};
  const auto& file = read.files.at(0);
  // Symbolic links stay unresolved: deployments switch them between releases.
  options.source =
      fmt::format("{}:{}", node_name(settings),
                  std::filesystem::absolute(file).lexically_normal().string());
  store::migrator{settings.storage.url}.check();
  store::database where{settings.storage.url};
  where.statement_timeout = apply_timeout;
  store::catalog db{std::move(where)};
  db.use_secret_key(settings.storage.secret_key);
  db.act_as({{}, "config_file", options.source, "", ""});
  db.hold_to({static_cast<int>(settings.limits.tenant_endpoints), 0});
  auto result = store::apply_declarations(db, plan.declarations, options);
  if (const auto& rejection = result.rejection)
    return {
        {}, {error_of(*rejection, plan, file)}, {}, rejection->until_upgraded};
  auto warnings = warnings_of(result, plan, file);
  return {std::move(result.changes), {}, std::move(warnings)};
}

} // namespace postrider::app
