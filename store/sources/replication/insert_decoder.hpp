#pragma once

#include "store/sources/outbox/outbox_table.hpp"
#include "store/sources/replication/pgoutput.hpp"
#include "store/sources/replication/row_filter.hpp"
#include "store/sources/replication/server_text.hpp"

#include <map>

namespace postrider::store {

/// Turns replicated inserts into rows. Columns are matched by name, as they
/// were at the insert; if one is absent, the row is read from the table.
class insert_decoder {
public:
  insert_decoder(outbox_table& table, const server_text& text,
                 const source_settings& source);

  void describe(const pgoutput::relation& relation);
  /// Nothing for another table's row, one that `where` does not select, or one
  /// inserted as marked or skipped.
  std::optional<outbox_row> decode(const pgoutput::insert& insert,
                                   const outbox_limits& limits);

private:
  struct stream_column {
    std::string name;
    std::uint32_t type = 0;
  };

  /// Nothing if the replicated values do not tell.
  std::optional<bool> is_selected(const pgoutput::insert& insert);
  const pgoutput::value* value_of(const pgoutput::insert& insert,
                                  const std::string& column) const;
  std::string bytes_of(const pgoutput::insert& insert,
                       const pgoutput::value& value,
                       const table_column& column);
  outbox_row read_from_table(outbox_row partial, const std::string& absent,
                             const outbox_limits& limits);

  outbox_table& table_;
  const server_text& text_;
  source_columns names_;
  row_filter filter_;
  /// The columns by relation id: the table may have been renamed or replaced.
  std::map<std::uint32_t, std::vector<stream_column>> relations_;
};

} // namespace postrider::store
