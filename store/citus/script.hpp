#pragma once

#include <string_view>
#include <vector>

namespace postrider::store::citus {

/// The statements of a script, without their semicolons. Citus forwards some
/// DDL by its text, so that text must hold only one statement. Semicolons in
/// quotes, comments and parentheses do not count; `begin atomic` is not
/// handled.
std::vector<std::string_view> split_statements(std::string_view script);

} // namespace postrider::store::citus
