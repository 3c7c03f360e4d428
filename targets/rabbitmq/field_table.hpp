#pragma once

#include "core/http/header.hpp"
#include "targets/rabbitmq/field_cursor.hpp"

#include <vector>

namespace postrider::targets::rabbitmq {

/// The fields of an AMQP table as text. A nested table or array becomes JSON,
/// in which binary strings and anything deeper than 16 levels are base64.
std::vector<header> read_field_table(field_cursor in);

} // namespace postrider::targets::rabbitmq
