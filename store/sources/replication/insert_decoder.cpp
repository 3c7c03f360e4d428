#include "store/sources/replication/insert_decoder.hpp"

#include "store/sources/outbox/postgresql_client.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

using value_form = pgoutput::value::form;

constexpr std::uint32_t padded_char_oid = 1042;
constexpr std::uint32_t first_user_oid = 16384;

} // namespace

insert_decoder::insert_decoder(outbox_table& table, const server_text& text,
                               const source_settings& source)
    : table_{table},
      text_{text},
      names_{source.columns},
      filter_{table, source} {}

void insert_decoder::describe(const pgoutput::relation& relation) {
  const auto name = quote_name(text_.to_utf8(relation.schema)) + "."
                    + quote_name(text_.to_utf8(relation.name));
  if (relation.id != table_.layout().oid && !relations_.contains(relation.id)
      && name != table_.layout().table)
    return;
  auto& columns = relations_[relation.id];
  columns.clear();
  for (const auto& column : relation.columns)
    columns.push_back({text_.to_utf8(column.name), column.type});
}

std::optional<outbox_row> insert_decoder::decode(const pgoutput::insert& insert,
                                                 const outbox_limits& limits) {
  const auto relation = relations_.find(insert.relation);
  if (relation == relations_.end())
    return std::nullopt;
  if (insert.values.size() != relation->second.size())
    throw error{error::kind::broken,
                "a replicated row does not match its table's description"};
  const auto selected = is_selected(insert);
  if (selected == false)
    return std::nullopt;
  bool lacks_mark = false;
  for (const auto* name : {&names_.published_at, &names_.skip_if}) {
    const auto* value = value_of(insert, *name);
    if (value != nullptr && value->is == value_form::text)
      return std::nullopt;
    lacks_mark = lacks_mark || (value == nullptr && !name->empty());
  }
  const auto* id = value_of(insert, names_.id);
  if (id == nullptr || id->is != value_form::text)
    throw error{
        error::kind::broken,
        fmt::format("a replicated row has no value in id column {}; "
                    "check the publication's column list, then drop "
                    "the slot to start again from the rows in the table",
                    table_.id().quoted)};
  auto row = row_with_id(table_.id(), bytes_of(insert, *id, table_.id()));
  const outbox_limits no_payload{.payload = 0}; // also takes no row lock
  if (lacks_mark && !table_.fetch_pending({&row.id, 1}, no_payload).at(0)
      && table_.find(row.id, no_payload))
    return std::nullopt;
  if (!selected.has_value()) {
    if (filter_.rejects_stored(row.id))
      return std::nullopt;
    return read_from_table(std::move(row), "a column of where", limits);
  }
  for (const auto& field : table_.fields()) {
    const auto* value = value_of(insert, field.column.name);
    if (value == nullptr || value->is == value_form::omitted)
      return read_from_table(std::move(row), "column " + field.column.quoted,
                             limits);
    if (value->is == value_form::null)
      continue;
    try {
      const auto bytes = bytes_of(insert, *value, field.column);
      field.assign(row, bytes, bytes.size(), limits);
    } catch (const error& failure) {
      record_data_error(row, failure);
    }
  }
  return row;
}

std::optional<bool>
insert_decoder::is_selected(const pgoutput::insert& insert) {
  try {
    std::vector<std::string> values;
    for (const auto& column : filter_.columns()) {
      const auto* value = value_of(insert, column.name);
      if (value == nullptr || value->is == value_form::omitted)
        return std::nullopt;
      if (value->is == value_form::null)
        return false;
      values.push_back(text_.to_utf8(value->text));
    }
    return filter_.selects(values);
  } catch (const error& failure) {
    if (!failure.sqlstate().starts_with("22"))
      throw;
    return std::nullopt;
  }
}

const pgoutput::value*
insert_decoder::value_of(const pgoutput::insert& insert,
                         const std::string& column) const {
  const auto& columns = relations_.at(insert.relation);
  for (std::size_t i = 0; i < columns.size(); ++i)
    if (columns[i].name == column)
      return &insert.values[i];
  return nullptr;
}

/// The same bytes that a query for `column.value` returns.
std::string insert_decoder::bytes_of(const pgoutput::insert& insert,
                                     const pgoutput::value& value,
                                     const table_column& column) {
  const auto position = static_cast<std::size_t>(&value - insert.values.data());
  const auto type = relations_.at(insert.relation)[position].type;
  // The stream gives a domain's own type, not its base type.
  if (type == bytea_oid
      || (type >= first_user_oid
          && column.holds == table_column::category::binary))
    return bytes_of_bytea(value.text);
  if (type == padded_char_oid)
    return text_.to_utf8(
        value.text.substr(0, value.text.find_last_not_of(' ') + 1));
  return text_.to_utf8(value.text);
}

outbox_row insert_decoder::read_from_table(outbox_row partial,
                                           const std::string& absent,
                                           const outbox_limits& limits) {
  if (auto current = table_.find(partial.id, limits))
    return std::move(*current);
  partial.error = fmt::format(
      "{} was not replicated, and the row is no longer in the table", absent);
  return partial;
}

} // namespace postrider::store
