#pragma once

#include "store/catalog/sources/sources.hpp"
#include "store/pg/transaction.hpp"

namespace postrider::store {

/// The outbox source `name`, or up to `limit` whose name sorts after `after`.
std::vector<source_row> select_sources(transaction& work,
                                       const std::optional<std::string>& name,
                                       const std::optional<std::string>& after,
                                       int limit);

} // namespace postrider::store
