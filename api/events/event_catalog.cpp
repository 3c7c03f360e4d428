#include "api/events/event_catalog.hpp"

#include "api/events/event_example.hpp"
#include "core/text/text_decoder.hpp"

namespace postrider::api {

namespace {

/// Those of Standard Webhooks, which is an endpoint's default signature.
constexpr std::pair<std::string_view, std::string_view> documented_headers[] = {
    {"webhook-id", "Identifies the message, and is the same in every retry. "
                   "Use it to ignore duplicates."},
    {"webhook-timestamp",
     "When this request was sent, in seconds since the Unix epoch."},
    {"webhook-signature",
     "One or more signatures, separated by spaces. `v1,` is followed by the "
     "base64 HMAC-SHA256 of `{webhook-id}.{webhook-timestamp}.{body}`, as in "
     "[Standard Webhooks](https://www.standardwebhooks.com/)."}};

constexpr std::string_view documented_responses =
    R"({"2XX":{"description":"Your endpoint has received the event."}})";

void write_header_references(json_writer& out) {
  out.key("parameters").begin_array();
  for (const auto& [name, description] : documented_headers)
    out.begin_object()
        .key("$ref")
        .string("#/components/parameters/" + std::string{name})
        .end_object();
  out.end_array();
}

void write_header_components(json_writer& out) {
  out.key("parameters").begin_object();
  for (const auto& [name, description] : documented_headers) {
    out.key(name).begin_object().key("name").string(name);
    out.key("in").string("header").key("required").boolean(true);
    out.key("description").string(description);
    out.key("schema").raw(R"({"type":"string"})").end_object();
  }
  out.end_object();
}

} // namespace

void event_catalog_document::write_request_body(
    json_writer& out, const store::event_type_row& type) {
  const auto& fields = type.fields;
  out.key("requestBody").begin_object().key("required").boolean(true);
  out.key("content").begin_object().key("application/json").begin_object();
  if (!fields.schema.empty()) {
    out.key("schema").begin_object().key("$ref");
    out.string(components_.add(type.name, fields.schema, fields.unchecked));
    out.end_object();
  }
  if (const auto example = example_of(fields);
      example && example->source != sample_source::approximate)
    out.key("example").raw(example->json);
  out.end_object().end_object().end_object();
}

bool event_catalog_document::add(const store::event_type_row& type) {
  json_writer out;
  out.begin_object().key("post").begin_object();
  out.key("operationId").string(type.name).key("summary").string(type.name);
  out.key("description").string(type.fields.description);
  if (const auto group = type.fields.group.value_or(""); !group.empty()) {
    const auto& tag =
        groups_.try_emplace(fold_case(group), group).first->second;
    out.key("tags").begin_array().string(tag).end_array();
    out.key("x-svix-group-name").string(group); // which the import reads
  }
  if (type.fields.deprecated.value_or(false))
    out.key("deprecated").boolean(true);
  write_header_references(out);
  write_request_body(out, type);
  out.key("responses").raw(documented_responses);
  const auto webhook = out.end_object().end_object().take();
  webhook_bytes_ += webhook.size();
  webhooks_.key(type.name).raw(webhook);
  return webhook_bytes_ + components_.bytes() <= max_bytes;
}

json_writer event_catalog_document::finish(std::string_view title,
                                           std::string_view version) && {
  json_writer out;
  out.begin_object().key("openapi").string("3.1.0");
  out.key("info").begin_object().key("title").string(title);
  out.key("version").string(version).end_object();
  out.key("tags").begin_array();
  for (const auto& [folded, tag] : groups_)
    out.begin_object().key("name").string(tag).end_object();
  out.end_array();
  out.key("webhooks").raw(webhooks_.end_object().take());
  out.key("components").begin_object();
  write_header_components(out);
  out.key("schemas").begin_object();
  for (const auto& [name, schema] : components_.schemas())
    out.key(name).raw(schema);
  out.end_object().end_object().end_object();
  return out;
}

} // namespace postrider::api
