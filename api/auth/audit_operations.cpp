#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

constexpr const char* some_values = R"({"type":["object","null"]})";

const shape entry_shown{
    "AuditEntry",
    "A record of a change, written in the same transaction as the change.",
    {{"at", a_time, "", always},
     {"actor", a_text,
      "An API key id, `configuration` for the API key set in the "
      "configuration, or `command_line`.",
      always},
     {"name", a_text, "Name of the API key."},
     {"address", a_text, ""},
     {"request", a_text, "The request's `X-Request-Id`."},
     {"action", a_text, "The action, such as `endpoint.changed`.", always},
     {"object", a_text, "Id of the changed resource."},
     {"tenant", a_text, ""},
     {"before", some_values,
      "Previous values of the changed fields, excluding secrets.", always},
     {"after", some_values, "", always}}};

} // namespace

std::vector<operation> audit_operations() {
  return {
      {.handle = get_audit_log,
       .id = "list_audit_log",
       .summary = "List audit log entries, newest first",
       .query = {{"actor", a_text, ""},
                 {"action", a_text, ""},
                 {"object", a_text, ""},
                 {"tenant", a_text, ""},
                 {"since", a_time, ""},
                 {"until", a_time, ""}},
       .answer = &entry_shown,
       .page = true},
  };
}

} // namespace postrider::api
