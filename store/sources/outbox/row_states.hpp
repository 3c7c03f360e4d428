#pragma once

#include "store/sources/outbox/outbox_database.hpp"

namespace postrider::store {

/// The SQL that tells the state of an outbox row, and changes it.
struct row_states {
  std::string selected;  ///< the row belongs to the source
  std::string pending;   ///< it does, and is ready to be published
  std::string published; ///< it does, and is marked
  std::string mark;      ///< the assignments that mark a row
  std::string mark_columns;
};

/// `layout` must have no `column_problems`.
row_states row_states_of(const source_settings& source,
                         const table_layout& layout, outbox_database& database);

} // namespace postrider::store
