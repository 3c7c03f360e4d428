#include "api/common/body_text.hpp"
#include "api/common/header_body.hpp"
#include "api/common/names.hpp"
#include "api/common/rfc3339.hpp"
#include "api/events/event_body.hpp"
#include "api/events/event_encoding.hpp"
#include "api/events/ingest_answers.hpp"
#include "api/events/wait_for_outcome.hpp"
#include "api/events/waiting_room.hpp"
#include "api/handler_pool.hpp"
#include "api/openapi/bodies.hpp"
#include "api/openapi/components.hpp"
#include "api/receive_body.hpp"
#include "api/routes.hpp"
#include "core/event_key.hpp"
#include "core/public_id.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

/// Joins the `Idempotency-Key` header to the event's id: one key space.
key_source read_key(const call& request, new_event& event, key_source field,
                    faults& found) {
  std::optional<std::string_view> given;
  for (const auto& [name, value] : request.request.headers) {
    if (!same_header_name(name, "idempotency-key"))
      continue;
    if (given || !is_key(value)) {
      found.add("", "bad_key",
                "Idempotency-Key must be given once, with 1 to 256 visible "
                "ASCII characters");
      return key_source::header;
    }
    given = value;
  }
  if (!given)
    return event.key.empty() ? key_source::none : field;
  if (!event.key.empty() && unescaped_key(event.key) != *given) {
    found.add(
        field == key_source::key ? "/key" : "/id", "key_mismatch",
        "differs from the Idempotency-Key header; provide only one of them");
    return field;
  }
  if (!event.key.empty())
    return field;
  event.key = *given;
  return key_source::header;
}

void finish(const call_ptr& request, const ingest_answer& said,
            key_source source, const std::string& key,
            const std::optional<patience>& wait) {
  auto refused = refusal_of(said);
  if (!refused)
    refused = refusal_of(said.results.front(), source);
  if (refused) {
    if (wait)
      request->on->room->leave(asker_of(*request).tenant);
    return answer(*request, std::move(*refused));
  }
  const auto& result = said.results.front();
  request->on->options.meters->stored(event_source::api, result,
                                      source == key_source::header);
  auto duplicate = result.what == ingest_result::status::duplicate;
  auto id = event_public_id(result.id);
  stored_event out{result.id, result.deliveries, status_of(result), {}, {}};
  out.body.begin_object();
  out.body.key("id").string(id);
  out.body.text_if("key", key);
  out.body.key("duplicate").boolean(duplicate);
  out.body.key("deliveries").number(result.deliveries);
  out.body.key("accepted_at").string(to_rfc3339(time_of(result.id)));
  write_warnings(out.body, result);
  out.headers.push_back({"Location", "/v1/events/" + id});
  if (duplicate && source == key_source::header)
    out.headers.push_back({"Idempotency-Replayed", "true"});
  if (wait)
    return wait_for_outcome(request, std::move(out), *wait);
  out.body.end_object();
  answer_json(*request, out.status, std::move(out.body),
              std::move(out.headers));
}

bool has_spec_version(const json_value& value) {
  return value.kind == json_kind::object
         && std::ranges::count(members_of(value), "specversion",
                               &json_member::key)
                > 0;
}

/// A CloudEvent comes with its fingerprint.
std::variant<new_event, problem> read_one_event(const call& request,
                                                event_encoding encoding,
                                                key_source& field,
                                                faults& found) {
  const auto& bytes = request.request.body;
  if (encoding == event_encoding::binary)
    return read_binary_event(request.request.headers, bytes,
                             cloud_context_of(request), found);
  if (auto refused = refuse_media_type(
          request, {"application/json", "application/cloudevents+json"}))
    return *std::move(refused);
  auto text = read_json(bytes, bytes.capacity() - bytes.size());
  if (auto* fault = std::get_if<json_fault>(&text))
    return malformed_json(*fault);
  const auto& value = std::get<json_value>(text);
  if (encoding == event_encoding::native) {
    auto event = read_event(value, request.on->options.max_body, found,
                            request.who.tenant.value_or(""), &field);
    // CloudEvents are often sent as application/json.
    if (found.empty() || !has_spec_version(value))
      return event;
    found = {};
  }
  return read_structured_event(value, cloud_context_of(request), found);
}

void post_event(call_ptr request) {
  const auto encoding = encoding_of(*request);
  if (encoding != event_encoding::binary)
    convert_to_utf8(request->request.body);
  if (encoding == event_encoding::batch)
    return post_cloud_batch(std::move(request));
  faults found;
  auto field = key_source::id;
  auto read = read_one_event(*request, encoding, field, found);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  auto& event = std::get<new_event>(read);
  refuse_prefix(event.headers, request->on->options.header_prefix, "/headers",
                found);
  const bool is_cloud_event = !event.fingerprint.empty();
  const auto source =
      is_cloud_event ? key_source::id : read_key(*request, event, field, found);
  if (!found.empty())
    return answer(*request, invalid_body(found));
  if (auto refused = refuse_tenant(*request, event.tenant))
    return answer(*request, std::move(*refused));
  if (auto refused = charge_body_to_tenant(*request, {&event, 1}))
    return answer(*request, std::move(*refused));
  if (auto refused = refuse_flood(*request, event.tenant))
    return answer(*request, std::move(*refused));
  if (source != key_source::none && !is_cloud_event)
    event.fingerprint = fingerprint_of(event);
  inherit_trace(event, request->request.find("traceparent"));
  std::optional<patience> wait;
  if (!request->query.empty()) {
    auto asked = take_seat(*request);
    if (auto* refused = std::get_if<problem>(&asked))
      return answer(*request, std::move(*refused));
    wait = std::get<0>(asked);
    event.immediate = wait && wait->immediate;
  }
  std::string key{unescaped_key(event.key)};
  std::vector<new_event> events;
  events.push_back(std::move(event));
  std::string{}.swap(request->request.body); // clear() would keep the memory
  request->on->engine.ingest->submit(
      std::move(events),
      [request, source, wait, key = std::move(key)](const ingest_answer& said) {
        finish(request, said, source, key, wait);
      },
      resume_in_turn(request));
}

const shape accepted_event{
    "AcceptedEvent",
    "The event and all its deliveries are committed to the database.",
    {{"id", id_of_kind("evt"), "", always},
     {"key", a_text, "The client-assigned id or Idempotency-Key."},
     {"duplicate", a_flag, "Whether the event had already been accepted.",
      always},
     {"deliveries", a_count, "Number of deliveries, one per matching endpoint.",
      always},
     {"accepted_at", a_time, "", always},
     {"warnings", list_of(one_fault()),
      "Schema violations in a payload that was accepted anyway."},
     {"outcome",
      one_of({"succeeded", "failed", "partly", "pending", "no_receiver",
              "unknown"}),
      "With `wait`: the overall delivery outcome."},
     {"outcomes", list_of(R"({"$ref":"#/components/schemas/Delivery"})"),
      "With `wait`: the first 250 deliveries."}}};

} // namespace

std::vector<route> publish_routes() {
  return {
      {"POST", "/v1/events", post_event, scope::ingest, belongs::to_filter,
       operation{
           .id = "publish_event",
           .summary = "Publish an event",
           .about =
               "Responds once the event and its deliveries are committed: "
               "201, or 200 for a duplicate `id` or `Idempotency-Key`. Also "
               "accepts CloudEvents 1.0 in structured, binary and batch "
               "mode; a batch gets the response of `publish_events`.",
           .query =
               {{"wait", a_text,
                 "Waits up to this long for the deliveries to finish, such as "
                 "`500ms` or `10s`; at most `60s`."},
                {"immediate", a_flag,
                 "With `wait`: passes the backlog of endpoints without "
                 "`strict` "
                 "ordering, `commit_order` or `stream_sequence`, and responds "
                 "after the first attempts."}},
           .body = &new_event_body,
           .example =
               R"({"tenant":"acme","type":"order.paid","id":"order-17-paid",)"
               R"("payload":{"order":17,"total":"10.50"}})",
           .statuses = {200, 201},
           .answer = &accepted_event,
           .refusals = {{409, "event_id_conflict"},
                        {409, "upgrade_in_progress"},
                        {422, "idempotency_key_reused"},
                        {422, "unknown_tenant"},
                        {422, "not_one_receiver"},
                        {422, "schema_mismatch"},
                        {429, "tenant_quota"},
                        {503, "overloaded"},
                        {503, "draining"}},
           .deduplicates = true,
           .takes_cloud_events = true}},
  };
}

} // namespace postrider::api
