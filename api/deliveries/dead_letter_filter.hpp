#pragma once

#include "api/common/object_reader.hpp"
#include "api/common/query.hpp"
#include "core/json/faults.hpp"
#include "store/catalog/deliveries/dead_letters.hpp"

#include <variant>

namespace postrider::api {

/// Which dead letters, from a query.
std::variant<store::dead_letter_filter, problem>
read_dead_letter_filter(const query_values& query);

/// Which dead letters, from the members of a body.
store::dead_letter_filter read_dead_letter_filter(object_reader& body);

} // namespace postrider::api
