#include "cli/client/client_command.hpp"

namespace postrider::app {

void add_audit_log(CLI::App& root, action& chosen) {
  add_list_command(
      root, chosen, "audit-log",
      "Show the audit log, newest first; --json adds old and new values",
      "  postrider audit-log --since 24h\n"
      "  postrider audit-log --object ep_… --json",
      "/v1/audit-log",
      {{"AT", "at"},
       {"ACTION", "action"},
       {"OBJECT", "object"},
       {"TENANT", "tenant"},
       {"BY", "name|actor"},
       {"ADDRESS", "address"},
       {"REQUEST", "request"}},
      {{"actor", "ID",
        "Filter by actor: key_…, configuration, config_file, command_line or "
        "sql"},
       {"action", "ACTION", "Filter by action, such as endpoint.changed"},
       {"object", "ID", "Filter by the ID of the changed object"},
       tenant_list_filter,
       {"since", "TIME", "Start time, or an age such as 24h"},
       {"until", "TIME", "End time (exclusive)"}});
}

} // namespace postrider::app
