#pragma once

#include "store/sources/parking.hpp"
#include "store/sources/source_term.hpp"

#include <memory>

namespace postrider::store {

/// Parks copies of rows in Postrider's database. A source that has parked rows
/// opens a connection for them, since a large batch would delay the leases.
std::unique_ptr<parking> make_stored_parking(source_term term);

} // namespace postrider::store
