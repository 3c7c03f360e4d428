#include "store/sources/outbox/row_order.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

const table_column* serial_column(const table_layout& layout,
                                  const table_column& id) {
  const table_column* found = nullptr;
  for (const auto& column : layout.columns)
    if (column.serial && column.holds == table_column::category::number
        && (found == nullptr || &column == &id))
      found = &column;
  return found;
}

std::string unknown_order_warning(const source_settings& source,
                                  const table_layout& layout) {
  return fmt::format(
      "table {0} has no serial column, so {1} can be published out of order; "
      "set columns.order, or run: ALTER TABLE {0} ADD seq bigint {2}",
      layout.table,
      layout.insertion_order.empty() ? "its rows"
                                     : "rows of concurrent transactions",
      source.kind == source_kind::mysql_outbox
          ? "AUTO_INCREMENT UNIQUE INVISIBLE"
          : "GENERATED ALWAYS AS IDENTITY");
}

} // namespace

row_order row_order_of(const source_settings& source,
                       const table_layout& layout) {
  const auto& names = source.columns;
  const auto& id = *layout.find(names.id);
  const auto* serial = serial_column(layout, id);
  const auto* time = layout.find(names.occurred_at);
  std::vector<std::string> terms;
  std::string first;
  bool has_id = false;
  const auto add = [&](const table_column& column) {
    if (terms.empty())
      first = column.name;
    // Qualified, since a bare name could mean an output column.
    if (!has_id)
      terms.push_back(layout.table + "." + column.quoted);
    has_id = has_id || &column == &id;
  };
  for (const auto& name : names.order)
    add(*layout.find(name));
  if (serial != nullptr)
    add(*serial);
  else if (terms.empty() && time != nullptr)
    add(*time);
  // Integer ids come from some counter, and unlike a row's transaction they
  // survive an update.
  const bool counted =
      serial != nullptr
      || (!terms.empty() && id.holds == table_column::category::number);
  if (!has_id && !counted && !layout.insertion_order.empty())
    terms.push_back(layout.insertion_order);
  add(id);
  const bool is_known = !names.order.empty() || serial != nullptr
                        || (time == nullptr && layout.knows_commit_order);
  return {fmt::format("{}", fmt::join(terms, ", ")), first,
          is_known ? "" : unknown_order_warning(source, layout)};
}

std::string changed_order_warning(const source_settings& source,
                                  const table_layout& layout) {
  const auto& names = source.columns;
  const auto* serial = serial_column(layout, *layout.find(names.id));
  if (!source.predates_serial_order || !names.order.empty()
      || source.kind == source_kind::postgresql_replication || serial == nullptr
      || layout.find(names.occurred_at) == nullptr)
    return {};
  return fmt::format(
      "table {0} is read by its serial column {1}, but before 0.3.0 by {2} and "
      "{3}; set columns.order = [\"{2}\", \"{3}\"] for the old order, or "
      "[\"{1}\"] to keep this one",
      layout.table, serial->name, names.occurred_at, names.id);
}

} // namespace postrider::store
