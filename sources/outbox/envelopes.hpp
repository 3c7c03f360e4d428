#pragma once

#include "store/sources/outbox/outbox_reader.hpp"

namespace postrider::sources {

/// The row with the type, headers and payload that its library stored inside
/// the payload column, or with an `error`.
store::outbox_row unwrap_row(store::outbox_row row, const row_mapping& mapping);

} // namespace postrider::sources
