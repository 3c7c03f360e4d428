#include "cli/client/client_command.hpp"
#include "cli/client/time_argument.hpp"

namespace postrider::app {

namespace {

struct entry_list : list_options {
  std::string actor;
  std::string action;
  std::string object;
  std::string tenant;
  std::string since;
  std::string until;
};

int list(const entry_list& options) {
  query_text query;
  query.add("actor", options.actor)
      .add("action", options.action)
      .add("object", options.object)
      .add("tenant", options.tenant)
      .add("since", time_argument("--since", options.since))
      .add("until", time_argument("--until", options.until));
  return print_list(options, "/v1/audit-log" + query.text(),
                    {{"AT", "at"},
                     {"ACTION", "action"},
                     {"OBJECT", "object"},
                     {"TENANT", "tenant"},
                     {"BY", "name|actor"},
                     {"ADDRESS", "address"},
                     {"REQUEST", "request"}});
}

} // namespace

void add_audit_log(CLI::App& root, action& chosen) {
  auto [listing, given] = add_client_command<entry_list>(
      root, chosen, "audit-log",
      "Show the audit log, newest first; --json adds old and new values",
      "  postrider audit-log --since 24h\n"
      "  postrider audit-log --object ep_… --json",
      list);
  listing
      ->add_option("--actor", given->actor,
                   "Filter by actor: key_…, configuration or command_line")
      ->type_name("ID");
  listing
      ->add_option("--action", given->action,
                   "Filter by action, such as endpoint.changed")
      ->type_name("ACTION");
  listing
      ->add_option("--object", given->object,
                   "Filter by the ID of the changed object")
      ->type_name("ID");
  add_tenant_option(*listing, given->tenant);
  listing
      ->add_option("--since", given->since, "Start time, or an age such as 24h")
      ->type_name("TIME");
  listing->add_option("--until", given->until, "End time (exclusive)")
      ->type_name("TIME");
  add_limit_options(*listing, *given);
}

} // namespace postrider::app
