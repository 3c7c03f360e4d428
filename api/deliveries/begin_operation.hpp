#pragma once

#include "api/common/call.hpp"
#include "store/catalog/deliveries/operations.hpp"

#include <functional>
#include <optional>

namespace postrider::api {

problem too_many_operations();

/// With status 202, `Location` names the operation.
void answer_operation(call& to, int status, const store::operation_row& row);

/// What `make` begins, and the nodes are told. Where it gives nothing, since an
/// endpoint is not there, or too many operations run, that is answered.
std::optional<store::operation_row> begin_operation(
    call& to, const std::function<std::optional<store::operation_row>()>& make);

} // namespace postrider::api
