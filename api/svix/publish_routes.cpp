#include "api/common/header_body.hpp"
#include "api/common/names.hpp"
#include "api/events/event_body.hpp"
#include "api/events/ingest_answers.hpp"
#include "api/handler_pool.hpp"
#include "api/receive_body.hpp"
#include "api/routes.hpp"
#include "api/svix/app_directory.hpp"
#include "api/svix/app_draft.hpp"
#include "api/svix/channel_filter.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/query_reader.hpp"
#include "api/svix/views.hpp"
#include "core/event_key.hpp"
#include "core/http/header_names.hpp"
#include "core/payload_lifetime.hpp"
#include "core/schedule.hpp"

#include <algorithm>
#include <limits>

namespace postrider::api::svix {

namespace {

const std::vector<std::string> message_members{"eventType",
                                               "payload",
                                               "eventId",
                                               "application",
                                               "channels",
                                               "deliverAt",
                                               "payloadRetentionHours",
                                               "payloadRetentionPeriod",
                                               "tags",
                                               "transformationsParams"};

struct message_draft {
  new_event event;
  std::optional<app_draft> app;
};

/// What the clients' `messageInRaw` sends: the payload as text, and headers.
void read_raw_message(const json_value& value, new_event& event,
                      faults& found) {
  static const std::vector<std::string> fields{"rawPayload", "headers"};
  const std::string at = "/transformationsParams";
  for (const auto& one : members_of(value))
    if (std::ranges::count(fields, one.key) == 0)
      return found.add(pointer_to(at, one.key), "not_kept",
                       "is not supported: Postrider has no transformations");
  object_reader params{value, fields, found, at};
  if (auto raw = params.free_text("rawPayload", value.text.size()))
    event.payload = *std::move(raw);
  const auto* headers = object_field(params, "headers");
  if (!headers)
    return;
  json_writer custom;
  custom.begin_object();
  for (const auto& [name, text] : members_of(*headers)) {
    if (!same_header_name(name, "content-type")) {
      custom.key(name).raw(text.text);
      continue;
    }
    const auto pointer = pointer_to(params.at("headers"), name);
    event.content_type = plain_text(text, 255, pointer, found).value_or("");
    if (!is_media_type(event.content_type))
      found.add(pointer, "bad_media_type",
                "must be a media type such as text/plain");
  }
  event.headers = read_headers({json_kind::object, custom.end_object().take()},
                               params.at("headers"), found);
}

/// The shorter of the two, since some clients always send a period of 90 days.
std::optional<payload_lifetime> read_payload_retention(object_reader& body) {
  std::optional<payload_lifetime> out;
  const auto read = [&](const char* name, payload_lifetime unit) {
    if (const auto count = body.whole(name, 1, std::numeric_limits<int>::max()))
      out = std::min(*count * unit, out.value_or(longest_payload_lifetime));
  };
  read("payloadRetentionHours", std::chrono::hours{1});
  read("payloadRetentionPeriod", std::chrono::days{1});
  return out;
}

message_draft read_message(object_reader& body, const call& request,
                           faults& found) {
  const auto& options = request.on->options;
  message_draft out;
  auto& event = out.event;
  event.tenant = request.parameter;
  event.type = read_type_name(body, "eventType");
  const auto id = body.id("eventId").value_or("");
  body.check_id("eventId", id);
  event.key = key_of_id(id);
  if (const auto* payload = body.find("payload"))
    event.payload = payload->text;
  else
    body.fail("payload", "required", "is missing");
  if (const auto* params = object_field(body, "transformationsParams")) {
    read_raw_message(*params, event, found);
    refuse_prefix(event.headers, options.header_prefix,
                  "/transformationsParams/headers", found);
  }
  if (event.payload.size() > options.max_body)
    found.add_oversized(body.at("payload"), options.max_body);
  if (const auto* app = object_field(body, "application");
      app && !members_of(*app).empty()) {
    object_reader fields{*app, app_fields, found, "/application"};
    out.app = read_app(fields, body_use::create, request.parameter, found,
                       request.app_alias);
  }
  if (const auto lifetime = read_payload_retention(body);
      options.svix_payload_retention)
    event.payload_lifetime = lifetime;
  event.deliver_at = body.time("deliverAt");
  if (const auto fault = check_schedule(event.deliver_at, std::nullopt,
                                        std::chrono::system_clock::now()))
    body.fail("deliverAt", "out_of_range", std::string{fault->detail});
  set_channels(event.headers, read_message_channels(body, found));
  refuse_unkept(body, {"tags"});
  return out;
}

/// The client sends a key with every call. An id of the caller's says more.
std::optional<problem> read_key(const call& request, new_event& event) {
  const auto key = request.request.find("idempotency-key");
  if (!key || !event.key.empty())
    return std::nullopt;
  event.key = std::string{svix_key_prefix}.append(*key);
  if (is_key(*key) && is_key(event.key))
    return std::nullopt;
  return invalid_field(
      "", "bad_key",
      "Idempotency-Key must be 1 to 240 visible ASCII characters");
}

void post_message(call_ptr request);

void post_again_by_alias(call& request) {
  ask_store(request.shared_from_this(), [](call& of, store::catalog& db) {
    follow_app_alias(of, db) ? post_message(of.shared_from_this())
                             : answer(of, no_tenant());
  });
}

void finish(call& request, const ingest_answer& said, key_source source,
            store::event_row row, const std::optional<std::string>& payload) {
  if (auto refused = refusal_of(said))
    return answer(request, std::move(*refused));
  const auto& result = said.results.front();
  if (result.what == ingest_result::status::unknown_tenant)
    return is_id(request.parameter) ? post_again_by_alias(request)
                                    : answer(request, no_tenant());
  if (auto refused = refusal_of(result, source))
    return answer(request, std::move(*refused));
  request.on->options.meters->stored(event_source::api, result,
                                     source == key_source::header);
  row.id = result.id;
  row.accepted_at = time_of(result.id);
  json_writer out;
  show_message(out, row, payload);
  answer_json(request, 202, std::move(out));
}

void submit_message(const call_ptr& request, new_event event,
                    bool with_content) {
  if (auto refused = charge_body_to_tenant(*request, {&event, 1}))
    return answer(*request, *std::move(refused));
  if (auto refused = refuse_flood(*request, event.tenant))
    return answer(*request, *std::move(refused));
  const auto source = event.key.empty() ? key_source::header : key_source::id;
  if (auto refused = read_key(*request, event))
    return answer(*request, *std::move(refused));
  if (!event.key.empty())
    event.fingerprint = fingerprint_of(event);
  inherit_trace(event, request->request.find("traceparent"));
  store::event_row row;
  row.tenant = event.tenant;
  row.key = event.key;
  row.type = event.type;
  row.headers = event.headers;
  row.deliver_at = event.deliver_at;
  std::optional<std::string> payload;
  if (with_content)
    payload = event.payload;
  std::vector<new_event> events;
  events.push_back(std::move(event));
  request->on->engine.ingest->submit(
      std::move(events),
      [request, source, row = std::move(row),
       payload = std::move(payload)](const ingest_answer& said) {
        finish(*request, said, source, row, payload);
      },
      resume_in_turn(request));
}

void post_message(call_ptr request) {
  query_reader query{*request, {"with_content"}};
  const bool with_content = query.flag("with_content", true);
  if (query.refused())
    return;
  auto draft = read_body(*request, message_members,
                         [&](object_reader& body, faults& found) {
                           return read_message(body, *request, found);
                         });
  if (!draft)
    return;
  if (!draft->app)
    return submit_message(request, std::move(draft->event), with_content);
  ask_store(std::move(request), [with_content, draft = *std::move(draft)](
                                    call& of, store::catalog& db) {
    const auto& id = draft.event.tenant;
    if (!store::find_tenant(db, id)) {
      if (follow_app_alias(of, db))
        return post_message(of.shared_from_this());
      if (of.who.tenant || !of.who.may.allow(scope::manage))
        return answer(of, problem{403, "forbidden",
                                  "creating the application needs a key with "
                                  "the scope manage and no tenant"});
      if (!create_app(of, db, id, *draft.app).has_value())
        return;
    }
    submit_message(of.shared_from_this(), draft.event, with_content);
  });
}

bool has_active_endpoint(store::catalog& db, const std::string& app,
                         const std::string& type) {
  store::page at;
  do {
    const auto found = store::list_endpoints(db, app, at, {}, type);
    for (const auto& row : found.rows)
      if (row.health.state != health_state::disabled)
        return true;
    at.before = found.next;
  } while (at.before != 0);
  return false;
}

void precheck_message(call_ptr request) {
  const auto type = read_body(*request, {"eventType", "channels"},
                              [](object_reader& body, faults& found) {
                                read_message_channels(body, found);
                                return read_type_name(body, "eventType");
                              });
  if (!type)
    return;
  with_app(std::move(request), [=](call& of, auto& db, const auto& app) {
    json_writer out;
    out.begin_object().key("active");
    out.boolean(has_active_endpoint(db, app.id, *type)).end_object();
    answer_json(of, 200, std::move(out));
  });
}

} // namespace

std::vector<route> publish_routes() {
  return {
      {"POST", "/api/v1/app/{app}/msg", post_message, scope::ingest,
       belongs::to_tenant, operation{.deduplicates = true}},
      {"POST", "/api/v1/app/{app}/msg/precheck/active", precheck_message,
       scope::ingest, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
