#pragma once

#include "core/json/faults.hpp"

#include <map>
#include <string>
#include <string_view>

namespace postrider::api::svix {

/// Converts the `webhooks` and `x-webhooks` of an OpenAPI document, which must
/// have passed `read_json`, to bodies of `eventType.create`, by name. Each
/// schema gets a copy of the components that it refers to. At most 1,000
/// webhooks and 16 MiB of output; nothing is fetched.
std::map<std::string, std::string> webhooks_of(std::string_view text,
                                               faults& found);

} // namespace postrider::api::svix
