#pragma once

#include "store/sources/outbox/outbox_database.hpp"

#include <memory>

namespace postrider::store {

std::unique_ptr<outbox_database>
connect_mysql_outbox(const source_settings& source);

} // namespace postrider::store
