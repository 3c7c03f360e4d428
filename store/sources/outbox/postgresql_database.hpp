#pragma once

#include "store/sources/outbox/outbox_database.hpp"

#include <memory>

namespace postrider::store {

/// Keeps no session state, so it works through a transaction pooler.
std::unique_ptr<outbox_database>
connect_postgresql_outbox(const source_settings& source);

} // namespace postrider::store
