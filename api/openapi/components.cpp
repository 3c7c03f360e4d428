#include "api/openapi/components.hpp"

#include "api/openapi/shape.hpp"

namespace postrider::api {

namespace {

constexpr std::string_view introduction =
    "Accepts events, keeps them in PostgreSQL and delivers them to webhook "
    "endpoints.\n\n"
    "Every call needs a key: `Authorization: Bearer <key>`. Every answer names "
    "the request in `X-Request-Id`; every refusal is a problem document (RFC "
    "9457) whose `code` says what it is. 429 and 503 carry `Retry-After`. "
    "HEAD is answered wherever GET is.\n\n"
    "Times are RFC 3339 in UTC; ids are opaque. Members and values may be "
    "added to answers: ignore those that you don't know.";

std::vector<member> problem_members() {
  return {{"type", R"({"type":"string","format":"uri"})", "", always},
          {"title", a_text, "", always},
          {"status", whole_number(400, 599), "", always},
          {"code", a_text, "What went wrong, for programs.", always},
          {"detail", a_text, "What to change.", always},
          {"errors", list_of(one_fault()),
           "What is wrong with the body, member by member."}};
}

struct parameter {
  std::string_view name;
  std::string_view in;
  std::string_view schema;
  std::string_view about;
};

const std::string page_size = whole_number(1, 250);

const parameter parameters[] = {
    {"limit", "query", page_size, "So many rows at most; 50 by default."},
    {"cursor", "query", a_text,
     "`next_cursor` of a page of the same list, for the one behind it."},
    {"Idempotency-Key", "header", a_text,
     "Of your choice, for one call: sent again within 24 h it is not made a "
     "second time, and gets its first answer with `Idempotency-Replayed: "
     "true`."},
    {"If-Match", "header", a_text,
     "The ETag that was read: with another version nothing is changed."},
    {"If-None-Match", "header", a_text,
     "The ETag that is known: 304 while it is the present one."},
};

constexpr parameter on_the_wire[] = {
    {"webhook-id", "header", a_text,
     "The delivery; the same on every attempt: drop repeats by it."},
    {"webhook-timestamp", "header", a_text, "Of this attempt, in seconds."},
    {"webhook-signature", "header", a_text,
     "One `v1,` entry for each live secret, as Standard Webhooks says."},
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
      {{"pointer", a_text, "The member that is wrong (RFC 6901).", always},
       {"code", a_text, "", always},
       {"detail", a_text, "", always},
       {"schema_pointer", a_text,
        "Which part of the event type's schema says so."}});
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

void write_problems(json_writer& out) {
  auto whole = problem_members();
  // An item of a batch is no request of its own.
  out.key("ItemProblem").raw(object_of(whole));
  whole.insert(whole.end(), {{"instance", a_text, "The path."},
                             {"request_id", a_text, "", always}});
  out.key("Problem").raw(object_of(whole));
}

void write_webhooks(json_writer& out) {
  out.key("webhooks").begin_object().key("delivery").begin_object();
  out.key("post").begin_object();
  out.key("operationId").string("receive_delivery");
  out.key("summary").string("What your endpoint gets");
  out.key("security").begin_array().end_array();
  out.key("parameters").begin_array();
  for (const auto& one : on_the_wire)
    write_parameter(out, one);
  out.end_array();
  out.key("requestBody")
      .raw(R"({"description":"The payload, byte for byte as it came.",)"
           R"("content":{"*/*":{}}})");
  out.key("responses")
      .raw(R"({"2XX":{"description":"Delivered."},)"
           R"("410":{"description":"Suspends the endpoint."},)"
           R"("default":{"description":"Tried again, or given up on record, )"
           R"(by its status."}})");
  out.end_object().end_object().end_object();
}

} // namespace postrider::api
