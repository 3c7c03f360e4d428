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
    "An event type definition.",
    {{"description", text_up_to(2000), ""},
     {"schema", R"({"type":["object","boolean","null"]})",
      "JSON Schema, draft 7. See docs/events.md for supported keywords."},
     {"validate", validate_words(),
      "How to handle payloads that fail validation. Defaults to `warn` if a "
      "schema is set."},
     {"unchecked", list_of(a_text), "Unsupported schema keywords to ignore."},
     {"sample", anything, "An example payload that matches the schema."}}};

namespace {

const shape event_type_shown{
    "EventType",
    "",
    {{"name", a_text, "", always},
     {"description", a_text, ""},
     {"validate", validate_words(), "", always},
     {"version", a_count, "Resource version, as in the ETag.", always},
     {"schema", a_schema, ""},
     {"unchecked", list_of(a_text), ""},
     {"sample", anything, ""},
     {"created_at", a_time, "", always},
     {"updated_at", a_time, "", always}}};

} // namespace

std::vector<operation> event_type_operations() {
  return {
      {.handle = get_event_types,
       .id = "list_event_types",
       .summary = "List event types by name",
       .answer = &event_type_shown,
       .page = true},
      {.handle = get_event_type,
       .id = "get_event_type",
       .summary = "Get an event type",
       .answer = &event_type_shown,
       .versioned = true},
      {.handle = put_event_type,
       .id = "put_event_type",
       .summary = "Create or replace an event type",
       .body = &event_type_body,
       .example = R"({"schema":{"type":"object","required":["order"]},)"
                  R"("validate":"reject","sample":{"order":17}})",
       .statuses = {200, 201},
       .answer = &event_type_shown,
       .versioned = true,
       .refusals = {{409, "too_many_types"}}},
      {.handle = delete_event_type,
       .id = "delete_event_type",
       .summary = "Delete an event type",
       .about =
           "Events of this type are then accepted without schema validation.",
       .statuses = {204},
       .versioned = true}};
}

} // namespace postrider::api
