#include "store/catalog/declared/reconcile.hpp"
#include "store/catalog/sources/catalog_webhook_sources.hpp"

#include <nlohmann/json.hpp>

namespace postrider::store {

std::optional<resource_change>
reconcile(catalog& db, transaction& work,
          const webhook_source_definition& wanted) {
  using nlohmann::json;
  const auto [before, after, has_new_secret] =
      put_webhook_source(db, work, wanted);
  const auto old_settings = json::parse(before ? before->settings : "{}");
  const auto new_settings = json::parse(after.settings);
  auto all = old_settings;
  all.update(new_settings);
  std::vector<field_change> fields;
  compare_field(fields, "tenant", before ? json_string(before->tenant) : "null",
                json_string(after.tenant));
  for (const auto& setting : all.items())
    compare_field(fields, setting.key(),
                  old_settings.value(setting.key(), json{}).dump(),
                  new_settings.value(setting.key(), json{}).dump());
  if (has_new_secret)
    compare_hidden(fields, "secret", before ? "old" : "", "new");
  if (!after.managed)
    work.exec_params0(
        "update postrider.webhook_source set managed = true where id = $1",
        wanted.id);
  return change_of(before ? std::optional{before->managed} : std::nullopt,
                   std::move(fields));
}

} // namespace postrider::store
