#include "store/sources/outbox/outbox_table.hpp"

#include "store/error.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <unordered_map>

namespace postrider::store {

namespace {

using completion = source_settings::completion;

std::string order_clause(const source_columns& names,
                         const table_layout& layout) {
  // Qualified, since a bare name could mean an output column.
  const auto qualified = [&](const table_column& column) {
    return layout.table + "." + column.quoted;
  };
  std::string out;
  for (const auto& name : names.order)
    out += qualified(*layout.find(name)) + ", ";
  if (out.empty()) {
    const auto serial =
        std::find_if(layout.columns.begin(), layout.columns.end(),
                     [](const table_column& column) { return column.serial; });
    if (serial != layout.columns.end())
      out = qualified(*serial) + ", ";
    else if (!layout.fallback_order.empty())
      out = layout.fallback_order + ", ";
  }
  return out + qualified(*layout.find(names.id));
}

bool is_decimal(std::string_view text) {
  text.remove_prefix(text.starts_with('-') ? 1 : 0);
  return !text.empty() && text.find_first_not_of("0123456789") == text.npos;
}

/// The rows of one query by position, in whatever order they arrive. Keeps only
/// the shortest prefix that reaches a size.
struct bounded_prefix {
  std::vector<std::optional<outbox_row>> rows;
  std::size_t limit;
  std::size_t bytes = 0;

  void put(std::size_t position, outbox_row row) {
    if (position >= rows.size())
      return;
    bytes += row_bytes(row);
    rows[position] = std::move(row);
    while (rows.size() > 1) {
      const auto& last = rows.back();
      const auto rest = bytes - (last ? row_bytes(*last) : 0);
      if (rest < limit)
        break;
      bytes = rest;
      rows.pop_back();
    }
  }
};

} // namespace

outbox_table::outbox_table(std::shared_ptr<outbox_database> database,
                           const source_settings& source, table_layout layout)
    : database_{std::move(database)},
      mode_{source.mode},
      layout_{std::move(layout)},
      id_{*layout_.find(source.columns.id)},
      fields_{row_fields(source.columns, layout_)},
      order_{order_clause(source.columns, layout_)},
      pending_{"true"} {
  if (const auto* mark = layout_.find(source.columns.published_at)) {
    mark_column_ = mark->quoted;
    pending_ = mark_column_ + " is null";
  }
  if (const auto* skip = layout_.find(source.columns.skip_if))
    pending_ += " and " + skip->quoted + " is null";
  // With stale statistics, an index of the pending rows looks empty, and the
  // planner would read all of it instead of looking up the ids.
  pending_by_id_ = fmt::format("case when {} then 1 else 0 end = 1", pending_);
}

std::vector<std::string> outbox_table::statement_problems() {
  std::vector<std::string> problems;
  const auto explain = [&](std::string_view privilege, const std::string& sql) {
    try {
      database_->select_all("explain " + sql);
    } catch (const error& failure) {
      if (failure.what_kind() == error::kind::transient)
        throw;
      problems.push_back(
          failure.sqlstate() == insufficient_privilege
              ? fmt::format("user {0} lacks a privilege on table {1}; run: "
                            "GRANT {2} ON {1} TO {0}",
                            layout_.user, layout_.table, privilege)
              : fmt::format("{} on table {} fails: {}", privilege,
                            layout_.table, failure.what()));
    }
  };
  explain("SELECT", pending_rows_sql({}));
  // The condition reads no column, so it needs no SELECT privilege.
  if (mode_ == completion::mark)
    explain("UPDATE (" + mark_column_ + ")", complete_sql("false"));
  else if (mode_ == completion::remove)
    explain("DELETE", "delete from " + layout_.table + " where false");
  return problems;
}

void outbox_table::scan(std::size_t count,
                        const std::function<void(outbox_row)>& on_row) {
  database_->select(
      fmt::format("select {} from {} where {} order by {} limit {}", id_.value,
                  layout_.table, pending_, order_, count),
      outbox_scan_timeout,
      [&](sql_row row) { on_row(row_with_id(id_, row[0].value_or(""))); });
}

std::vector<std::optional<outbox_row>>
outbox_table::fetch_pending(std::span<const std::string> ids,
                            const outbox_limits& limits) {
  return fetch(ids, limits, pending_by_id_);
}

std::optional<outbox_row> outbox_table::find(const std::string& id,
                                             const outbox_limits& limits) {
  return std::move(fetch({&id, 1}, limits, "true").front());
}

std::vector<std::optional<outbox_row>>
outbox_table::fetch(std::span<const std::string> ids,
                    const outbox_limits& limits, const std::string& condition) {
  std::unordered_map<std::string_view, std::size_t> positions;
  for (std::size_t i = 0; i < ids.size(); ++i)
    positions.emplace(ids[i], i);
  bounded_prefix prefix{std::vector<std::optional<outbox_row>>(ids.size()),
                        limits.bytes};
  std::vector<bool> seen(ids.size());
  bool duplicate = false;
  try {
    database_->select(
        rows_sql(fmt::format("{} where {} and {}", layout_.table_by_id,
                             id_condition(ids), condition),
                 limits),
        outbox_statement_timeout, [&](sql_row values) {
          auto row = decode(values, limits);
          const auto found = positions.find(row.id);
          if (found == positions.end())
            return;
          duplicate = duplicate || seen[found->second];
          seen[found->second] = true;
          if (!duplicate)
            prefix.put(found->second, std::move(row));
        });
  } catch (const error& failure) {
    outbox_row row;
    row.id = ids.front();
    record_data_error(row, failure);
    // One row is at fault, and halving finds it.
    if (ids.size() > 1)
      return fetch(ids.first(ids.size() / 2), limits, condition);
    return {std::move(row)};
  }
  if (duplicate)
    reject_duplicate_ids();
  return std::move(prefix.rows);
}

std::uint64_t outbox_table::complete(std::span<const std::string> ids) {
  if (ids.empty() || mode_ == completion::keep)
    return 0;
  const auto pending_among = [&](std::span<const std::string> some) {
    return id_condition(some) + " and " + pending_by_id_;
  };
  const auto changed =
      database_->begin_change(complete_sql(pending_among(ids)));
  // A low count is fine if the application deleted a row. A full count misses a
  // change that a trigger undid, but such a row comes first in the next scan.
  const auto unchanged = database_->select_all(
      fmt::format("select 1 from {} where {} limit 1", layout_.table_by_id,
                  pending_among(changed == ids.size() ? ids.first(1) : ids)));
  database_->end_change(unchanged.empty() && changed <= ids.size());
  if (changed > ids.size())
    reject_duplicate_ids();
  if (!unchanged.empty())
    throw error{
        error::kind::broken,
        fmt::format("{} published rows of table {} had no effect; check "
                    "its triggers, rules and row-level security",
                    mode_ == completion::mark ? "marking" : "deleting",
                    layout_.table)};
  return changed;
}

std::string outbox_table::pending_rows_sql(const outbox_limits& limits) const {
  return rows_sql(
      fmt::format("{} where {} order by {}", layout_.table, pending_, order_),
      limits);
}

outbox_row outbox_table::decode(
    sql_row values, const outbox_limits& limits,
    const std::function<std::string(std::string_view)>& to_utf8) const {
  std::string converted;
  const auto bytes_at = [&](std::size_t index, const table_column& column) {
    auto bytes = values[index].value_or("");
    if (to_utf8 && column.holds != table_column::category::binary)
      bytes = converted = to_utf8(bytes);
    return bytes;
  };
  auto row = row_with_id(id_, bytes_at(0, id_));
  for (std::size_t i = 0; i < fields_.size(); ++i) {
    const auto& digits = values[2 * i + 1];
    if (!digits)
      continue;
    std::size_t size = 0;
    std::from_chars(digits->data(), digits->data() + digits->size(), size);
    try {
      fields_[i].assign(row, bytes_at(2 * i + 2, fields_[i].column), size,
                        limits);
    } catch (const error& failure) {
      record_data_error(row, failure);
    }
  }
  return row;
}

/// Selects the id, then each field's size and, unless too large, its value.
std::string outbox_table::rows_sql(const std::string& source,
                                   const outbox_limits& limits) const {
  std::string inner = id_.value + " as v";
  std::string outer = "v";
  for (std::size_t i = 0; i < fields_.size(); ++i) {
    inner += fmt::format(", {} as v{}", fields_[i].column.value, i);
    outer += fmt::format(", octet_length(v{0}), "
                         "case when octet_length(v{0}) <= {1} then v{0} end",
                         i, fields_[i].max_size(limits));
  }
  return fmt::format("select {} from (select {} from {} {}) as r", outer, inner,
                     source, layout_.subquery_fence);
}

std::string outbox_table::complete_sql(const std::string& condition) const {
  if (mode_ == completion::remove)
    return fmt::format("{} where {}", layout_.delete_by_id, condition);
  return fmt::format("update {} set {} = {} where {}", layout_.table_by_id,
                     mark_column_, layout_.now, condition);
}

/// Each literal takes the column's type, so that its index is used.
std::string outbox_table::id_condition(std::span<const std::string> ids) {
  using category = table_column::category;
  std::string list;
  for (const auto& id : ids) {
    if (!list.empty())
      list += ',';
    if (id_.holds == category::binary) {
      const auto bytes = bytes_of_hex(id);
      list += bytes ? database_->binary_literal(*bytes) : "null";
    } else if (id_.holds == category::number && is_decimal(id)) {
      list += id; // MySQL would compare a string as a double
    } else {
      list += database_->text_literal(id);
    }
  }
  return fmt::format("{} in ({})", id_.quoted, list);
}

void outbox_table::reject_duplicate_ids() const {
  throw error{error::kind::broken,
              fmt::format("id column {} is not unique: several rows of table "
                          "{} have the same id",
                          id_.quoted, layout_.table)};
}

} // namespace postrider::store
