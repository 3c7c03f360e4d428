#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

constexpr const char* a_schema = R"({"type":["object","boolean"]})";

std::string validate_words() {
  return one_of({"off", "warn", "reject"});
}

} // namespace

const shape event_type_body{
    "NewEventType",
    "What events of this type look like.",
    {{"description", text_up_to(2000), ""},
     {"schema", R"({"type":["object","boolean","null"]})",
      "JSON Schema, draft 7: see docs/event-types.md for what is checked."},
     {"validate", validate_words(),
      "What becomes of a payload that does not fit; `warn` where there is a "
      "schema and nothing is said."},
     {"unchecked", list_of(a_text),
      "Keywords of the schema that are known not to be checked."},
     {"sample", anything, "A payload that fits."}}};

namespace {

const shape event_type_shown{"EventType",
                             "",
                             {{"name", a_text, "", always},
                              {"description", a_text, ""},
                              {"validate", validate_words(), "", always},
                              {"version", a_count, "As in the ETag.", always},
                              {"schema", a_schema, ""},
                              {"unchecked", list_of(a_text), ""},
                              {"sample", anything, ""},
                              {"created_at", a_time, "", always},
                              {"updated_at", a_time, "", always}}};

} // namespace

std::vector<operation> event_type_operations() {
  return {{.handle = get_event_types,
           .id = "list_event_types",
           .summary = "List event types by name",
           .answer = &event_type_shown,
           .page = true},
          {.handle = get_event_type,
           .id = "get_event_type",
           .summary = "Show an event type",
           .answer = &event_type_shown,
           .versioned = true},
          {.handle = put_event_type,
           .id = "put_event_type",
           .summary = "Say what events of a type look like",
           .body = &event_type_body,
           .example = R"({"schema":{"type":"object","required":["order"]},)"
                      R"("validate":"reject","sample":{"order":17}})",
           .statuses = {200, 201},
           .answer = &event_type_shown,
           .versioned = true,
           .refusals = {{409, "too_many_types"}}},
          {.handle = delete_event_type,
           .id = "delete_event_type",
           .summary = "Forget an event type",
           .about = "Its events come in unchecked from then on.",
           .statuses = {204},
           .versioned = true}};
}

} // namespace postrider::api
