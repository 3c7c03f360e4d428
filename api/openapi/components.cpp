#include "api/openapi/components.hpp"

#include "api/common/problem.hpp"
#include "api/openapi/shape.hpp"

namespace postrider::api {

namespace {

constexpr std::string_view introduction =
    "Accepts events, stores them in PostgreSQL and delivers them to webhook "
    "endpoints.\n\n"
    "Every request requires an API key: `Authorization: Bearer <key>`. Every "
    "response includes `X-Request-Id`. Errors are problem documents (RFC 9457) "
    "with a machine-readable `code`. 429 and 503 responses include "
    "`Retry-After`. HEAD is supported wherever GET is.\n\n"
    "Schemas give the canonical form of each value. Requests may also use any "
    "letter case in enumerated values, integers as client-assigned ids, quoted "
    "numbers and booleans, and dates or other timestamps with a UTC offset.\n\n"
    "Timestamps are RFC 3339 in UTC; ids are opaque. Responses may gain new "
    "fields and values: ignore unknown ones.";

std::vector<member> problem_members() {
  return {{"type", R"({"type":"string","format":"uri"})", "", always},
          {"title", a_text, "", always},
          {"status", whole_number(400, 599), "", always},
          {"code", R"({"$ref":"#/components/schemas/ErrorCode"})", "", always},
          {"detail", a_text, "Human-readable explanation.", always},
          {"errors", list_of(one_fault()),
           "Validation errors in the request body, by field."}};
}

struct parameter {
  std::string_view name;
  std::string_view in;
  std::string_view schema;
  std::string_view about;
};

const std::string page_size = whole_number(1, 250);

const parameter parameters[] = {
    {"limit", "query", page_size, "Maximum items per page. Defaults to 50."},
    {"cursor", "query", a_text,
     "Pagination cursor: `next_cursor` from the previous page of the same "
     "list."},
    {"Idempotency-Key", "header", a_text,
     "A unique, client-chosen key. A retry with the same key within 24 h is "
     "not executed again and returns the original response with "
     "`Idempotency-Replayed: true`."},
    {"If-Match", "header", a_text,
     "Applies the change only if this ETag matches the current version."},
    {"If-None-Match", "header", a_text,
     "Returns 304 if this ETag matches the current version."},
};

constexpr parameter on_the_wire[] = {
    {"webhook-id", "header", a_text,
     "Delivery id, identical on every attempt. Use it to deduplicate."},
    {"webhook-timestamp", "header", a_text,
     "Unix time of this attempt, in seconds."},
    {"webhook-signature", "header", a_text,
     "One `v1,` entry per active secret, as specified by Standard Webhooks."},
    {"X-Postrider-Event-Type", "header", a_text, "The event's type."},
    {"X-Postrider-Event-Key", "header", a_text,
     "The producer's own id for the event, if any. Percent-encoded."},
    {"X-Postrider-Correlation-Id", "header", a_text,
     "The event's `correlation_id`, if any. Percent-encoded."},
    {"X-Postrider-Stream-Sequence", "header", a_text,
     "Gapless position in the stream, with `stream_sequence`."},
};

void write_parameter(json_writer& out, const parameter& one) {
  out.begin_object();
  out.key("name").string(one.name);
  out.key("in").string(one.in);
  out.key("description").string(one.about);
  out.key("schema").raw(one.schema);
  out.end_object();
}

} // namespace

std::string one_fault() {
  return object_of(
      {{"pointer", a_text, "JSON Pointer (RFC 6901) to the invalid field.",
        always},
       {"code", a_text, "", always},
       {"detail", a_text, "", always},
       {"schema_pointer", a_text,
        "JSON Pointer to the violated rule in the event type's schema."}});
}

void write_info(json_writer& out) {
  out.key("openapi").string("3.1.0");
  out.key("info").begin_object();
  out.key("title").string("Postrider");
  out.key("version").string("1");
  out.key("description").string(introduction);
  out.end_object();
  out.key("servers").raw(R"([{"url":"/"}])");
}

void write_parameters(json_writer& out) {
  out.key("parameters").begin_object();
  for (const auto& one : parameters) {
    out.key(one.name);
    write_parameter(out, one);
  }
  out.end_object();
}

std::string describe_codes(const std::vector<std::string_view>& codes) {
  std::string out;
  for (const auto code : codes)
    out.append(out.empty() ? "`" : "\n\n`")
        .append(code)
        .append("`: ")
        .append(title_of(code));
  return out;
}

void write_problems(json_writer& out) {
  const auto codes = error_codes();
  out.key("ErrorCode")
      .raw(with_description(one_of(codes), describe_codes(codes)));
  auto whole = problem_members();
  // An item of a batch is no request of its own.
  out.key("ItemProblem").raw(object_of(whole));
  whole.insert(whole.end(), {{"instance", a_text, "The request path."},
                             {"request_id", a_text, "", always}});
  out.key("Problem").raw(object_of(whole));
}

void write_cloud_event_body(json_writer& out) {
  const auto event = object_of(
      {{"specversion", one_of({"1.0"}), "", always},
       {"id", a_text, "Deduplicates together with `source`.", always},
       {"source", a_text, "", always},
       {"type", a_text, "", always},
       {"tenant", an_own_id, "Required unless the API key has a tenant."},
       {"subject", a_text, "The ordering key, unless `partitionkey` is set."},
       {"time", a_time, ""},
       {"datacontenttype", a_text, ""},
       {"data", anything, ""},
       {"data_base64", a_text, ""}});
  out.key("application/cloudevents+json").begin_object();
  out.key("schema").raw(event);
  out.key("example").raw(
      R"({"specversion":"1.0","id":"order-17-paid","source":"/orders",)"
      R"("type":"order.paid","tenant":"acme","data":{"order":17}})");
  out.end_object();
}

void write_webhooks(json_writer& out) {
  out.key("webhooks").begin_object().key("delivery").begin_object();
  out.key("post").begin_object();
  out.key("operationId").string("receive_delivery");
  out.key("summary").string("Webhook request sent to your endpoint");
  out.key("security").begin_array().end_array();
  out.key("parameters").begin_array();
  for (const auto& one : on_the_wire)
    write_parameter(out, one);
  out.end_array();
  out.key("requestBody")
      .raw(R"({"description":"The payload, byte for byte as published, )"
           R"(or wrapped in the endpoint's `format`.",)"
           R"("content":{"*/*":{}}})");
  out.key("responses")
      .raw(R"({"2XX":{"description":"Delivered."},)"
           R"("410":{"description":"Suspends the endpoint."},)"
           R"("default":{"description":"Retried or dead-lettered, )"
           R"(depending on the status code."}})");
  out.end_object().end_object().end_object();
}

} // namespace postrider::api
