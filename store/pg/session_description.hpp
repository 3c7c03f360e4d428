#pragma once

namespace postrider::store {

/// An SQL expression that describes a row of pg_stat_activity to an operator.
/// It omits the query, which may contain data.
inline constexpr const char* session_description = R"(
format('pid %s (%s)', pid, concat_ws(', ',
  'application ' || nullif(application_name, ''), 'role ' || usename,
  nullif(backend_type, 'client backend'), state,
  'open for ' || floor(extract(epoch from now() - xact_start)) || ' s')))";

} // namespace postrider::store
