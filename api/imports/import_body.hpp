#pragma once

#include "api/api.hpp"
#include "api/openapi/shape.hpp"
#include "core/json/json_text.hpp"
#include "store/catalog/imports/imports.hpp"

namespace postrider::api {

const shape& import_item_body();

/// Validation errors go into the item's result. The item refers to both
/// arguments.
store::import_item read_import_item(const json_value& value,
                                    const api_options& options);

} // namespace postrider::api
