#pragma once

#include <functional>
#include <string>
#include <vector>

namespace postrider::store {

class session;

/// The statements that would restore the schema's access rules, which a restore
/// can lose: PUBLIC may use no function or table, and postrider_producer may
/// publish. None revokes anything from a named role. Throws `error`.
std::vector<std::string> pending_grant_repairs(session& link);

/// Runs them, and reports what it changed and what it lacks the privileges to
/// change. Throws `error`.
void repair_grants(session& link,
                   const std::function<void(const std::string&)>& report);

} // namespace postrider::store
