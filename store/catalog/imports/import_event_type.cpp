#include "store/catalog/events/catalog_event_types.hpp"
#include "store/catalog/imports/import_batch.hpp"
#include "store/catalog/older_node.hpp"

namespace postrider::store {

void import_one(import_batch& batch, const event_type_import& wanted,
                import_result& result) {
  const auto was = find_event_type(batch.work, wanted.name);
  const auto fields = wanted.apply(was ? was->fields : event_type_fields{});
  if (!fields)
    reject_import("schemas: do not fit the stored type's sample or settings");
  const auto full = "reached the limit of "
                    + std::to_string(event_type_row::most) + " event types";
  if (was) {
    if (fields->description != was->fields.description)
      result.differences.emplace_back("description");
    if (fields->archived != was->fields.archived)
      result.differences.emplace_back("archived");
    if (!same_json(fields->schema, was->fields.schema))
      result.differences.emplace_back("schema");
    if (!same_json(fields->svix_fields, was->fields.svix_fields))
      result.differences.emplace_back("Svix fields");
    if (!batch.overwrites(result))
      return;
    if (was->managed)
      reject_import("it is managed by a configuration file");
  } else {
    result.outcome = "created";
    const auto used =
        batch.work.exec1("select count(*) from postrider.event_type");
    result.limits.push_back(
        {"event types", event_type_row::most - used[0].as<int>(), full});
  }
  const auto saved = put_event_type(batch.db, batch.work, wanted.name, *fields);
  if (saved.older_node)
    throw older_node_running{"this schema", *saved.older_node};
  if (!saved.row)
    reject_import(full);
}

} // namespace postrider::store
