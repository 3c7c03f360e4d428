#pragma once

#include "store/sources/outbox/outbox_table.hpp"
#include "store/sources/replication/pgoutput.hpp"
#include "store/sources/replication/server_text.hpp"

namespace postrider::store {

/// Turns replicated inserts into rows. Columns are matched by name, as they
/// were at the insert; if one is absent, the row is read from the table.
class insert_decoder {
public:
  insert_decoder(outbox_table& table, const server_text& text,
                 source_columns names);

  void describe(const pgoutput::relation& relation);
  /// Nothing for another table's row, or one inserted as marked or skipped.
  std::optional<outbox_row> decode(const pgoutput::insert& insert,
                                   const outbox_limits& limits);

private:
  struct stream_column {
    std::string name;
    std::uint32_t type = 0;
  };

  const pgoutput::value* value_of(const pgoutput::insert& insert,
                                  const std::string& column) const;
  std::string bytes_of(const pgoutput::insert& insert,
                       const pgoutput::value& value,
                       const table_column& column);
  outbox_row read_from_table(outbox_row partial, const table_column& absent,
                             const outbox_limits& limits);

  outbox_table& table_;
  const server_text& text_;
  source_columns names_;
  /// The table in the stream, which may since have been renamed or recreated.
  std::uint32_t relation_ = 0;
  std::vector<stream_column> columns_;
};

} // namespace postrider::store
