#pragma once

#include "core/http/receiver_auth.hpp"

#include <string>
#include <string_view>

namespace postrider::store {

using text_members = auth_members;

/// An object of texts, as columns and sealed rows hold it.
std::string format_members(const text_members& members);
/// Empty for what is none.
text_members parse_members(std::string_view json);

} // namespace postrider::store
