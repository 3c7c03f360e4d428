#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

constexpr const char* some_values = R"({"type":["object","null"]})";

const shape entry_shown{
    "AuditEntry",
    "Of a change, written in its own transaction.",
    {{"at", a_time, "", always},
     {"actor", a_text,
      "A key's id, `configuration` for the key of the configuration, or "
      "`command_line`.",
      always},
     {"name", a_text, "Of the key."},
     {"address", a_text, ""},
     {"request", a_text, "The `X-Request-Id` of the call."},
     {"action", a_text, "Such as `endpoint.changed`.", always},
     {"object", a_text, "The id of what was changed."},
     {"tenant", a_text, ""},
     {"before", some_values, "What differs, without secrets.", always},
     {"after", some_values, "", always}}};

} // namespace

std::vector<operation> audit_operations() {
  return {
      {.handle = get_audit_log,
       .id = "list_audit_log",
       .summary = "List who has changed what, the latest first",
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
