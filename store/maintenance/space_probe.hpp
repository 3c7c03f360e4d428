#pragma once

#include "store/database.hpp"

namespace postrider::store {

/// Whether the database can store events again: inserts 256 kB of them on a
/// new connection, and rolls that back. A small write would not tell, since it
/// can fit into a page that exists. Does not throw.
bool probe_space(const database& where);

} // namespace postrider::store
