#pragma once

#include "store/sources/outbox/outbox_database.hpp"
#include "store/sources/outbox/row_order.hpp"
#include "store/sources/outbox/row_states.hpp"
#include "store/sources/outbox/row_values.hpp"

#include <memory>

namespace postrider::store {

/// The statements on an outbox table, for any database. A row is pending if it
/// passes the source's filter, is due, and is neither marked nor skipped. No
/// call leaves a transaction open.
class outbox_table {
public:
  /// `layout` must have no `column_problems`.
  outbox_table(std::shared_ptr<outbox_database> database,
               const source_settings& source, table_layout layout);

  /// One line for each statement that the server would reject.
  std::vector<std::string> statement_problems();
  /// Adds a line if the server would reject `sql`, which needs `privilege`.
  void check_statement(std::string_view privilege, const std::string& sql,
                       std::vector<std::string>& problems);
  /// One line for each risk of polling the table as it is, with its fix.
  std::vector<std::string> warnings() const;

  /// The first order column if it holds numbers or times; otherwise null.
  const table_column* order_key() const;
  /// Passes on the first pending rows in order, with only their ids, and the
  /// text of their `order_key`, which exceeds `after` unless that is empty.
  void scan(std::size_t count, const std::string& after,
            const std::function<void(outbox_row, std::string_view)>& on_row);
  /// The ids before the first row that another transaction has locked.
  std::span<const std::string>
  unlocked_prefix(std::span<const std::string> ids);
  /// Throws after `outbox_lock_timeout`.
  void wait_until_unlocked(const std::string& id);
  /// One element for each id of a prefix of `ids`, which ends when
  /// `limits.bytes` are reached. It is empty for a row that is gone or no
  /// longer pending.
  std::vector<std::optional<outbox_row>>
  fetch_pending(std::span<const std::string> ids, const outbox_limits& limits);
  /// The pending rows among `ids`, with only their id and `occurred_at`.
  std::vector<outbox_row> fetch_times(std::span<const std::string> ids);
  std::optional<outbox_row> find(const std::string& id,
                                 const outbox_limits& limits);
  /// Marks or deletes rows, and returns how many it changed. Throws, and
  /// changes nothing, if one stays pending or an id matches several rows.
  std::uint64_t complete(std::span<const std::string> ids);

  /// A query for all pending rows in order, whose rows `decode` reads.
  std::string pending_rows_sql(const outbox_limits& limits) const;
  /// `to_utf8` converts text that the server has not converted.
  outbox_row decode(
      sql_row values, const outbox_limits& limits,
      const std::function<std::string(std::string_view)>& to_utf8 = {}) const;

  /// An SQL condition for the rows with these ids.
  std::string id_condition(std::span<const std::string> ids);
  /// An SQL condition for the source's rows that were marked more than `age`
  /// ago. Empty if the table does not have the time of a mark.
  std::string published_before(std::chrono::milliseconds age) const;
  outbox_database& database() { return *database_; }
  const table_layout& layout() const { return layout_; }
  const table_column& id() const { return id_; }
  const std::vector<row_field>& fields() const { return fields_; }
  void interrupt() { database_->interrupt(); }

private:
  std::vector<std::optional<outbox_row>> fetch(std::span<const std::string> ids,
                                               const outbox_limits& limits,
                                               const std::string& condition);
  std::string rows_sql(const std::string& source,
                       const outbox_limits& limits) const;
  std::string complete_sql(const std::string& condition) const;
  [[noreturn]] void reject_duplicate_ids() const;

  std::shared_ptr<outbox_database> database_;
  source_settings source_;
  table_layout layout_;
  table_column id_;
  std::vector<row_field> fields_;
  row_order order_;
  row_states states_;
  std::string pending_by_id_; ///< a form of the condition that fits no index
};

} // namespace postrider::store
