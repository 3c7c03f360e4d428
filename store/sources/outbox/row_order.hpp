#pragma once

#include "store/sources/outbox/table_layout.hpp"

namespace postrider::store {

struct row_order {
  std::string terms;   ///< of `order by`
  std::string first;   ///< the column of the first term; empty if it is none
  std::string warning; ///< if they may differ from the order of inserts
};

/// `layout` must have no `column_problems`.
row_order row_order_of(const source_settings& source,
                       const table_layout& layout);

/// Empty unless the source polls by a serial column, where 0.2.0 went by time.
/// `layout` must have no `column_problems`.
std::string changed_order_warning(const source_settings& source,
                                  const table_layout& layout);

} // namespace postrider::store
