#include "api/events/event_body.hpp"

#include "api/common/header_body.hpp"
#include "api/common/names.hpp"
#include "api/common/object_reader.hpp"
#include "api/common/rfc3339.hpp"
#include "api/openapi/bodies.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/event_key.hpp"
#include "core/schedule.hpp"
#include "core/text_encoding.hpp"

#include <algorithm>
#include <set>

namespace postrider::api {

namespace {

std::string read_id_or_key(object_reader& body, key_source* source) {
  const auto id = body.id("id").value_or("");
  body.check_id("id", id);
  const auto key = body.id("key");
  if (!key)
    return key_of_id(id);
  if (source)
    *source = key_source::key;
  if (!id.empty())
    body.fail("key", "key_mismatch", "cannot be given together with id");
  else if (!is_key(*key))
    body.fail("key", "bad_key", "must be 1 to 256 visible ASCII characters");
  return *key;
}

void read_base64(object_reader& body, const json_value& value, new_event& event,
                 faults& found) {
  auto text =
      plain_text(value, value.text.size(), body.at("payload_base64"), found);
  if (!text)
    return;
  auto bytes = decode_base64(*text);
  // PostgreSQL and the base64 command wrap their output.
  if (!bytes && std::erase(*text, '\n') + std::erase(*text, '\r') > 0)
    bytes = decode_base64(*text);
  if (!bytes)
    return body.fail("payload_base64", "bad_base64",
                     "must be standard base64 (RFC 4648, section 4)");
  event.payload = std::move(*bytes);
  event.content_type = "application/octet-stream";
}

void read_payload(object_reader& body, std::size_t max_payload,
                  new_event& event, faults& found) {
  // Serializers write null for whichever of the two is unset.
  const auto* base64 = body.present("payload_base64");
  const auto* json = base64 ? body.present("payload") : body.find("payload");
  if ((json == nullptr) == (base64 == nullptr))
    return body.fail("payload", json ? "ambiguous" : "required",
                     "exactly one of payload and payload_base64 is required");
  if (json)
    event.payload = json->text;
  else
    read_base64(body, *base64, event, found);
  if (event.payload.size() > max_payload)
    found.add_oversized(body.at(json ? "payload" : "payload_base64"),
                        max_payload);
}

void read_content_type(object_reader& body, new_event& event) {
  if (auto type = body.text("content_type")) {
    // A value that is already valid keeps its fingerprint.
    if (!is_media_type(*type))
      type = std::string{trim_pasted(*type)};
    if (is_media_type(*type))
      event.content_type = std::move(*type);
    else
      body.fail("content_type", "bad_media_type",
                "must be a media type such as application/json");
  }
}

void read_kind(object_reader& body, new_event& event) {
  auto kind = body.keyword("kind");
  if (!kind || *kind == "event")
    return;
  if (*kind == "command")
    event.kind = event_kind::command;
  else
    body.fail("kind", "unknown_value", "must be event or command");
}

void read_traceparent(object_reader& body, new_event& event) {
  auto text = body.free_text("traceparent");
  if (!text || text->empty())
    return;
  text = ascii_lower(trim_pasted(*text));
  if (is_traceparent(*text))
    event.traceparent = std::move(*text);
  else
    body.fail("traceparent", "bad_traceparent",
              "must be a W3C traceparent of version 00");
}

void read_schedule(object_reader& body, new_event& event) {
  event.deliver_at = body.time("deliver_at");
  event.expires_at = body.time("expires_at");
  if (const auto fault = check_schedule(event.deliver_at, event.expires_at,
                                        std::chrono::system_clock::now()))
    body.fail(fault->in_expiry ? "expires_at" : "deliver_at", "out_of_range",
              std::string{fault->detail});
}

void read_chosen_endpoints(object_reader& body, new_event& event,
                           faults& found) {
  constexpr std::size_t most_chosen = 100;
  const auto* given = body.present("endpoint_ids");
  if (!given)
    return;
  if (given->kind != json_kind::array)
    return body.wrong_type("endpoint_ids", "an array");
  const auto ids = elements_of(*given);
  if (ids.empty() || ids.size() > most_chosen)
    return body.fail("endpoint_ids", ids.empty() ? "too_few" : "too_many",
                     "must contain 1 to 100 ids; omit it to select all "
                     "subscribed endpoints");
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const auto pointer = pointer_to(body.at("endpoint_ids"), std::to_string(i));
    const auto text =
        is_integer_literal(ids[i])
            ? std::optional{std::string{ids[i].text}}
            : plain_text(ids[i], ids[i].text.size(), pointer, found);
    if (!text)
      continue;
    const auto id = trim_pasted(*text);
    if (!is_id(id))
      found.add(pointer, "bad_id", id_rule);
    event.endpoint_ids.append(i == 0 ? "" : ",").append(id);
  }
}

/// The length in front keeps `a`,`bc` apart from `ab`,`c`.
void append(std::string& out, std::string_view part) {
  out += std::to_string(part.size());
  out += ':';
  out += part;
}

/// Their order and repetitions make no difference.
void append_chosen_endpoints(std::string& out, std::string_view list) {
  std::set<std::string_view> ids;
  while (!list.empty()) {
    const auto id = list.substr(0, list.find(','));
    ids.insert(id);
    list.remove_prefix(std::min(id.size() + 1, list.size()));
  }
  for (const auto id : ids)
    append(out += '@', id);
}

} // namespace

void inherit_trace(new_event& event, std::optional<std::string_view> parent) {
  if (event.traceparent.empty() && parent && is_traceparent(*parent))
    event.traceparent = *parent;
}

test_event read_sample(const json_value& value, std::size_t max_payload,
                       faults& found) {
  test_event event;
  event.type = "postrider.test";
  if (!require_object(value, found))
    return event;
  object_reader body{value, sample_body.names(), found};
  if (auto type = body.token("type")) {
    event.type = std::move(*type);
    if (!is_event_type(event.type))
      body.fail("type", "bad_type", event_type_rule);
  }
  event.has_payload = body.find("payload") || body.present("payload_base64");
  if (event.has_payload)
    read_payload(body, max_payload, event, found);
  read_content_type(body, event);
  if (auto* headers = body.present("headers"))
    event.headers = read_headers(*headers, body.at("headers"), found);
  return event;
}

new_event read_event(const json_value& value, std::size_t max_payload,
                     faults& found, std::string_view default_tenant,
                     key_source* source) {
  new_event event;
  if (value.kind != json_kind::object) {
    found.add("", "wrong_type",
              "an event must be an object, not "
                  + std::string{describe(value.kind)});
    return event;
  }
  object_reader body{value, new_event_body.names(), found};
  event.tenant = body.tenant(default_tenant);
  body.require("type");
  event.type = body.token("type").value_or("");
  if (!event.type.empty() && !is_event_type(event.type))
    body.fail("type", "bad_type", event_type_rule);
  event.key = read_id_or_key(body, source);
  read_payload(body, max_payload, event, found);
  read_content_type(body, event);
  read_kind(body, event);
  event.occurred_at = body.time("occurred_at");
  read_schedule(body, event);
  event.payload_lifetime = body.lifetime("payload_lifetime");
  read_chosen_endpoints(body, event, found);
  if (auto* headers = body.present("headers"))
    event.headers = read_headers(*headers, body.at("headers"), found);
  read_traceparent(body, event);
  event.ordering_key = body.label("ordering_key");
  event.correlation_id = body.label("correlation_id");
  event.producer = body.label("producer");
  event.schema_version = body.label("schema_version");
  return event;
}

const shape new_event_body{
    "NewEvent",
    "An event to publish. Requires exactly one of `payload` and "
    "`payload_base64`.",
    {{"tenant", an_own_id, "Required unless the API key has a tenant."},
     {"type",
      R"({"type":"string",)"
      R"("pattern":"^[A-Za-z0-9_/:-]+(\\.[A-Za-z0-9_/:-]+)*$",)"
      R"("maxLength":255})",
      "Event type, matched against subscriptions: dot-separated segments of "
      "`A-Z a-z 0-9 _ - / :`.",
      always},
     {"payload", anything,
      "Any JSON value. It is stored, signed and sent byte for byte as "
      "submitted."},
     {"payload_base64", R"({"type":"string","contentEncoding":"base64"})",
      "A base64-encoded binary payload, instead of `payload`."},
     {"content_type", text_up_to(255),
      "Media type of the payload. Defaults to `application/json`, or "
      "`application/octet-stream` for `payload_base64`."},
     {"id", an_own_id,
      "Client-assigned id for deduplication. A duplicate returns the original "
      "event."},
     {"key", R"({"type":"string","pattern":"^[!-~]{1,256}$"})",
      "An idempotency key with any visible ASCII characters, instead of `id`. "
      "It is the same key as in `Idempotency-Key` and in SQL."},
     {"kind", one_of({"event", "command"}),
      "An event may have any number of receivers; a command is rejected unless "
      "it has exactly one."},
     {"endpoint_ids", list_of(an_own_id),
      "Ids or uids of 1 to 100 endpoints of the tenant. Only these get the "
      "event, regardless of their subscriptions and filters."},
     {"ordering_key", free_text_up_to(255),
      "Endpoints that order by key receive events with the same key in order."},
     {"headers", some_headers, "Custom headers sent with each delivery."},
     {"correlation_id", free_text_up_to(255), ""},
     {"producer", free_text_up_to(255), ""},
     {"schema_version", free_text_up_to(255), ""},
     {"occurred_at", a_time, "When the event occurred, if not at publication."},
     {"deliver_at", a_time,
      "Keeps the deliveries `scheduled` until this time, at most 730 days "
      "ahead. A past time means now."},
     {"expires_at", a_time,
      "Deliveries that have not succeeded by this time fail as `expired`."},
     {"payload_lifetime", a_text,
      "A duration such as `7d`, or `delivered`, after which the payload is "
      "removed unless a delivery needs it. It can only shorten the tenant's."},
     {"traceparent", a_text,
      "W3C trace context sent with each delivery. Defaults to the request's "
      "`traceparent` header."}}};

const shape sample_body{
    "Sample",
    "A test event. All fields are optional.",
    {{"type", text_up_to(255), "Defaults to `postrider.test`."},
     {"payload", anything,
      "Any JSON value. Defaults to the type's `example`, or else to a short "
      "message."},
     {"payload_base64", R"({"type":"string","contentEncoding":"base64"})",
      "A base64-encoded binary payload, instead of `payload`."},
     {"content_type", text_up_to(255), "Media type of the payload."},
     {"headers", some_headers, "Custom headers sent with the request."}}};

std::string fingerprint_of(const new_event& event) {
  std::string text;
  text.reserve(event.payload.size() + 256);
  append(text, event.type);
  append(text, event.kind == event_kind::command ? "command" : "event");
  append(text, event.payload);
  append(text, event.content_type);
  append(text, event.ordering_key);
  std::vector<header> headers;
  for (const auto& field : event.headers)
    headers.push_back({ascii_lower(field.name), field.value});
  std::sort(headers.begin(), headers.end(),
            [](const header& a, const header& b) { return a.name < b.name; });
  for (const auto& field : headers) {
    append(text, field.name);
    append(text, field.value);
  }
  if (!event.endpoint_ids.empty())
    append_chosen_endpoints(text, event.endpoint_ids);
  return sha256(text);
}

} // namespace postrider::api
