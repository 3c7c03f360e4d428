#include "store/sources/outbox/outbox_table.hpp"

#include "store/error.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <thread>
#include <unordered_map>

namespace postrider::store {

namespace {

using completion = source_settings::completion;

constexpr std::chrono::milliseconds locked_row_pause{50};

std::string without_index(const std::string& condition) {
  return fmt::format("case when {} then 1 else 0 end = 1", condition);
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
      source_{source},
      layout_{std::move(layout)},
      id_{*layout_.find(source.columns.id)},
      fields_{row_fields(source.columns, layout_)},
      order_{row_order_of(source, layout_)},
      states_{row_states_of(source, layout_, *database_)} {
  // With stale statistics, an index of the pending rows looks empty, and the
  // planner would read all of it instead of looking up the ids.
  pending_by_id_ = without_index(states_.pending);
}

std::vector<std::string> outbox_table::warnings() const {
  std::vector<std::string> out;
  if (!order_.warning.empty())
    out.push_back(order_.warning);
  if (!id_.indexed)
    out.push_back(fmt::format(
        "no index starts with id column {0}, so each batch reads the whole "
        "table; run: CREATE INDEX {2}ON {1} ({0})",
        id_.quoted, layout_.table,
        source_.kind == source_kind::mysql_outbox ? "outbox_id " : ""));
  if (const auto* due = layout_.find(source_.columns.due_at);
      due != nullptr && due->zoneless && source_.timezone.empty())
    out.push_back(
        fmt::format("column {} has no time zone and is read as UTC, so rows in "
                    "local time are published early or late; set timezone",
                    due->quoted));
  return out;
}

std::string
outbox_table::published_before(std::chrono::milliseconds age) const {
  const auto* time = layout_.find(source_.columns.published_at);
  if (time == nullptr || time->holds != table_column::category::time)
    return {};
  if (time->type == "date") // the row may have been marked at the end of it
    age += std::chrono::days{1};
  return fmt::format(
      "{} and {} < {}", states_.published, time->quoted,
      database_->time_ago(std::chrono::ceil<std::chrono::seconds>(age)));
}

void outbox_table::check_statement(std::string_view privilege,
                                   const std::string& sql,
                                   std::vector<std::string>& problems) {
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
            : fmt::format("{} on table {} fails: {}", privilege, layout_.table,
                          failure.what()));
  }
}

std::vector<std::string> outbox_table::statement_problems() {
  std::vector<std::string> problems;
  check_statement("SELECT", pending_rows_sql({}), problems);
  // The condition reads no column, so it needs no SELECT privilege.
  if (source_.mode == completion::mark)
    check_statement("UPDATE (" + states_.mark_columns + ")",
                    complete_sql("false"), problems);
  else if (source_.mode == completion::remove)
    check_statement("DELETE", "delete from " + layout_.table + " where false",
                    problems);
  return problems;
}

const table_column* outbox_table::order_key() const {
  const auto* column = layout_.find(order_.first);
  return column != nullptr
                 && (column->holds == table_column::category::number
                     || column->holds == table_column::category::time)
             ? column
             : nullptr;
}

void outbox_table::scan(
    std::size_t count, const std::string& after,
    const std::function<void(outbox_row, std::string_view)>& on_row) {
  const auto* key = order_key();
  auto condition = states_.pending;
  if (key != nullptr && !after.empty())
    condition += fmt::format(" and {} > {}", key->quoted,
                             database_->literal_for(*key, after));
  database_->select(
      fmt::format("select {}, {} from {} where {} order by {} limit {}",
                  id_.value, key != nullptr ? key->quoted : "null",
                  layout_.table, condition, order_.terms, count),
      outbox_scan_timeout, [&](sql_row row) {
        on_row(row_with_id(id_, row[0].value_or("")), row[1].value_or(""));
      });
}

std::span<const std::string>
outbox_table::unlocked_prefix(std::span<const std::string> ids) {
  while (!ids.empty() && database_->any_locked(id_condition(ids)))
    ids = ids.first(ids.size() / 2);
  return ids;
}

/// Polls, since queueing for a lock could deadlock with the application.
void outbox_table::wait_until_unlocked(const std::string& id) {
  const auto deadline = std::chrono::steady_clock::now() + outbox_lock_timeout;
  while (unlocked_prefix({&id, 1}).empty()) {
    if (std::chrono::steady_clock::now() >= deadline)
      throw error{
          error::kind::transient,
          fmt::format("row {} of table {} is locked by another transaction; "
                      "check whether another relay is running",
                      id, layout_.table),
          error_class::timeout};
    std::this_thread::sleep_for(locked_row_pause);
  }
}

std::vector<std::optional<outbox_row>>
outbox_table::fetch_pending(std::span<const std::string> ids,
                            const outbox_limits& limits) {
  return fetch(ids, limits, pending_by_id_);
}

std::vector<outbox_row>
outbox_table::fetch_times(std::span<const std::string> ids) {
  std::vector<outbox_row> rows;
  if (ids.empty())
    return rows;
  const auto* time = layout_.find(source_.columns.occurred_at);
  database_->select(
      fmt::format("select {}, {} from {} where {} and {}", id_.value,
                  time != nullptr ? time->value : "null", layout_.table_by_id,
                  id_condition(ids), pending_by_id_),
      outbox_statement_timeout, [&](sql_row values) {
        auto& row = rows.emplace_back(row_with_id(id_, values[0].value_or("")));
        if (values[1])
          row.occurred_at = time_of_column(*values[1]);
      });
  return rows;
}

std::optional<outbox_row> outbox_table::find(const std::string& id,
                                             const outbox_limits& limits) {
  return std::move(
      fetch({&id, 1}, limits, without_index(states_.selected)).front());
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
  if (ids.empty() || source_.mode == completion::keep)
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
                    source_.mode == completion::mark ? "marking" : "deleting",
                    layout_.table)};
  return changed;
}

std::string outbox_table::pending_rows_sql(const outbox_limits& limits) const {
  return rows_sql(fmt::format("{} where {} order by {}", layout_.table,
                              states_.pending, order_.terms),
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
  if (source_.mode == completion::remove)
    return fmt::format("{} where {}", layout_.delete_by_id, condition);
  return fmt::format("update {} set {} where {}", layout_.table_by_id,
                     states_.mark, condition);
}

std::string outbox_table::id_condition(std::span<const std::string> ids) {
  using category = table_column::category;
  std::string list;
  for (const auto& id : ids) {
    if (!list.empty())
      list += ',';
    if (id_.holds == category::binary) {
      const auto bytes = bytes_of_hex(id);
      list += bytes ? database_->binary_literal(*bytes) : "null";
    } else {
      list += database_->literal_for(id_, id);
    }
  }
  auto condition = fmt::format("{} in ({})", id_.quoted, list);
  // PostgreSQL would read an index that merely contains the column once per id.
  return id_.indexed ? condition : without_index(condition);
}

void outbox_table::reject_duplicate_ids() const {
  throw error{error::kind::broken,
              fmt::format("id column {} is not unique: several rows of table "
                          "{} have the same id",
                          id_.quoted, layout_.table)};
}

} // namespace postrider::store
