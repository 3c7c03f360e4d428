#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"
#include "store/catalog/operations.hpp"

namespace postrider::api {

namespace {

std::vector<std::string_view> choices() {
  return {store::replay_choices.begin(), store::replay_choices.end()};
}

const member rate_member{"rate_per_second", number_from(0.1, 10'000),
                         "Deliveries made in a second, at most; 500 by "
                         "default."};

} // namespace

const shape replay_filter_body{
    "ReplayFilter",
    "All that is set has to hold.",
    {{"tenant", an_own_id, ""},
     {"endpoint", id_of_kind("ep"), ""},
     {"type", text_up_to(255), "As a subscription names it: `order.*`."},
     {"status", one_of(choices()),
      "Which deliveries are made again; `failed` by default. `missing`: what "
      "an "
      "endpoint wants now and was never to get. `any`: all that would be made "
      "if the events came now."},
     {"error", text_up_to(255),
      "What went wrong, such as `http_5xx`; for `failed` and `cancelled`."},
     {"since", a_time, "The event was accepted at or after."},
     {"until", a_time, "… before."}}};

const shape replay_body{
    "NewReplay",
    "",
    {{"filter", replay_filter_body.schema(), "", always},
     rate_member,
     {"dry_run", a_flag, "Only counts what would be made."}}};

const shape event_replay_body{
    "EventReplay",
    "",
    {{"endpoint_ids", list_of(id_of_kind("ep")),
      "At most 100, whatever they want; without it all that want its type."},
     rate_member}};

namespace {

std::vector<member> operation_members() {
  return {
      {"id", id_of_kind("op"), "", always},
      {"kind", one_of({"replay", "retry"}),
       "A retry makes no new deliveries: it puts back what failed.", always},
      {"state", one_of({"running", "done", "cancelled", "failed"}), "", always},
      {"done", a_count, "Deliveries made so far.", always},
      {"total", or_null(a_count), "Null: too many to count.", always},
      {"skipped", a_count,
       "Not made: the endpoint is disabled or gone, or the event is.", always},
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
        + object_of({{"would_replay", a_count, "With `dry_run`."},
                     {"would_replay_at_least", a_count,
                      "There are more than are counted."}})
        + "]}"};

} // namespace

std::vector<operation> replay_operations() {
  return {
      {.handle = post_replay,
       .id = "create_replay",
       .summary = "Deliver many events again",
       .about = "As new deliveries with a `webhook-id` of their own, made in "
                "the background. 200 for a `dry_run`.",
       .body = &replay_body,
       .example = R"({"filter":{"status":"succeeded",)"
                  R"("since":"2026-12-01T10:00:00Z"},"dry_run":true})",
       .statuses = {200, 202},
       .answer = &replay_begun,
       .refusals = {{404, "not_found"}, {409, "too_many_operations"}}},
      {.handle = replay_event,
       .id = "replay_event",
       .summary = "Deliver an event again",
       .about = "As new deliveries with a `webhook-id` of their own.",
       .query = {{"tenant", an_own_id,
                  "Makes `{id}` your own id of the event, too."}},
       .body = &event_replay_body,
       .example = R"({"rate_per_second":10})",
       .may_be_empty = true,
       .statuses = {202},
       .answer = &operation_shown,
       .refusals = {{409, "too_many_operations"}, {410, "payload_erased"}}},
      {.handle = get_operations,
       .id = "list_operations",
       .summary = "List long work such as replays, newest first",
       .query = {{"tenant", an_own_id, ""},
                 {"state", one_of({"running", "done", "cancelled", "failed"}),
                  ""}},
       .answer = &operation_shown,
       .page = true},
      {.handle = get_operation,
       .id = "get_operation",
       .summary = "Show how far an operation is",
       .answer = &operation_shown},
      {.handle = cancel_operation,
       .id = "cancel_operation",
       .summary = "Cancel an operation",
       .about = "What it has made stays.",
       .answer = &operation_shown,
       .refusals = {{409, "wrong_state"}}},
  };
}

} // namespace postrider::api
