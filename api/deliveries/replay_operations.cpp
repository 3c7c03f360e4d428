#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"
#include "store/catalog/operations.hpp"

namespace postrider::api {

namespace {

std::vector<std::string_view> choices() {
  return {store::replay_choices.begin(), store::replay_choices.end()};
}

const member rate_member{
    "rate_per_second", number_from(0.1, 10'000),
    "Maximum deliveries created per second. Defaults to 500."};

} // namespace

const shape replay_filter_body{
    "ReplayFilter",
    "All specified conditions must match.",
    {{"tenant", an_own_id, ""},
     {"endpoint", id_of_kind("ep"), ""},
     {"type", text_up_to(255), "Event type or pattern, such as `order.*`."},
     {"status", one_of(choices()),
      "Which deliveries to replay. Defaults to `failed`. `missing`: events "
      "that match an endpoint's current subscription but have no delivery to "
      "it. `any`: every delivery that publishing the events now would create."},
     {"error", text_up_to(255),
      "Error code, such as `http_5xx`. Requires status `failed` or "
      "`cancelled`."},
     {"since", a_time, "Event accepted at or after this time."},
     {"until", a_time, "Event accepted before this time."}}};

const shape replay_body{
    "NewReplay",
    "",
    {{"filter", replay_filter_body.schema(), "", always},
     rate_member,
     {"dry_run", a_flag, "Counts the deliveries without creating them."}}};

const shape event_replay_body{
    "EventReplay",
    "",
    {{"endpoint_ids", list_of(id_of_kind("ep")),
      "Up to 100 endpoints, regardless of their subscriptions. Defaults to all "
      "endpoints subscribed to the event type."},
     rate_member}};

namespace {

std::vector<member> operation_members() {
  return {
      {"id", id_of_kind("op"), "", always},
      {"kind", one_of({"replay", "retry"}),
       "A replay creates new deliveries; a retry requeues failed ones.",
       always},
      {"state", one_of({"running", "done", "cancelled", "failed"}), "", always},
      {"done", a_count, "Deliveries created or requeued so far.", always},
      {"total", or_null(a_count), "Null if there are too many to count.",
       always},
      {"skipped", a_count,
       "Deliveries skipped because the endpoint is disabled or deleted, or the "
       "event is no longer retained.",
       always},
      {"filter",
       object_of({{"tenant", a_text, ""},
                  {"event", id_of_kind("evt"), ""},
                  {"endpoints", list_of(id_of_kind("ep")), ""},
                  {"status", one_of(choices()), "", always},
                  {"type", a_text, ""},
                  {"error", a_text, ""},
                  {"since", a_time, ""},
                  {"until", a_time, ""}}),
       "", always},
      {"rate_per_second", a_number, "", always},
      {"created_at", a_time, "", always},
      {"ended_at", a_time, ""}};
}

const shape operation_shown{"Operation", "", operation_members()};

const shape replay_begun{
    "ReplayBegun",
    R"({"anyOf":[{"$ref":"#/components/schemas/Operation"},)"
        + object_of({{"would_replay", a_count,
                      "With `dry_run`: the number of deliveries that would be "
                      "created."},
                     {"would_replay_at_least", a_count,
                      "A lower bound, if there are too many to count."}})
        + "]}"};

} // namespace

std::vector<operation> replay_operations() {
  return {
      {.handle = post_replay,
       .id = "create_replay",
       .summary = "Replay events in bulk",
       .about = "Creates new deliveries in the background, each with a new "
                "`webhook-id`. Returns 200 for a `dry_run`.",
       .body = &replay_body,
       .example = R"({"filter":{"status":"succeeded",)"
                  R"("since":"2026-12-01T10:00:00Z"},"dry_run":true})",
       .statuses = {200, 202},
       .answer = &replay_begun,
       .refusals = {{404, "not_found"}, {409, "too_many_operations"}}},
      {.handle = replay_event,
       .id = "replay_event",
       .summary = "Replay an event",
       .about = "Creates new deliveries, each with a new `webhook-id`.",
       .query = {{"tenant", an_own_id,
                  "If set, `{id}` may also be a client-assigned event id in "
                  "this tenant."}},
       .body = &event_replay_body,
       .example = R"({"rate_per_second":10})",
       .may_be_empty = true,
       .statuses = {202},
       .answer = &operation_shown,
       .refusals = {{409, "too_many_operations"}, {410, "payload_erased"}}},
      {.handle = get_operations,
       .id = "list_operations",
       .summary = "List background operations such as replays, newest first",
       .query = {{"tenant", an_own_id, ""},
                 {"state", one_of({"running", "done", "cancelled", "failed"}),
                  ""}},
       .answer = &operation_shown,
       .page = true},
      {.handle = get_operation,
       .id = "get_operation",
       .summary = "Get an operation and its progress",
       .answer = &operation_shown},
      {.handle = cancel_operation,
       .id = "cancel_operation",
       .summary = "Cancel an operation",
       .about = "Deliveries already created are not cancelled.",
       .answer = &operation_shown,
       .refusals = {{409, "wrong_state"}}},
  };
}

} // namespace postrider::api
