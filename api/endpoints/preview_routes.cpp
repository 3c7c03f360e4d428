#include "api/common/header_body.hpp"
#include "api/common/list.hpp"
#include "api/common/object_body.hpp"
#include "api/common/shown_headers.hpp"
#include "api/endpoints/template_body.hpp"
#include "api/events/event_name.hpp"
#include "api/routes.hpp"
#include "core/crypto/base64.hpp"
#include "core/template/header_values.hpp"
#include "core/utf8.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "targets/http/http_target.hpp"

namespace postrider::api {

namespace {

const shape preview_body{
    "TemplateTrial",
    "Give at least one of the two.",
    {{"template", R"({"type":"object"})", "Used instead of the endpoint's."},
     {"endpoint", id_of_kind("ep"),
      "The endpoint whose method, format, headers and template are used."}}};

const shape preview_result{
    "RequestPreview",
    "",
    {{"event", id_of_kind("evt"), "", always},
     {"method", or_null(a_text), "Null for a broker.", always},
     {"headers",
      R"({"type":"object","additionalProperties":{"type":"string"}})",
      "Without signatures and `auth`. Credentials are masked.", always},
     {"body", a_text, "If it is UTF-8."},
     {"body_base64", a_text, "Otherwise."}}};

struct preview_request {
  std::optional<std::string> request_template;
  std::optional<std::string> endpoint;
};

// The two inputs hold no secret, so no template can reveal one.
event_content event_to_preview(const store::event_row& row,
                               std::string payload) {
  return {.id = row.id,
          .type = row.type,
          .content_type = row.content_type,
          .headers = with_secrets_masked(row.headers),
          .traceparent = {},
          .payload = std::make_shared<const std::string>(std::move(payload)),
          .key = row.key,
          .correlation_id = row.correlation_id,
          .producer = row.producer,
          .schema_version = row.schema_version,
          .ordering_key = row.ordering_key,
          .occurred_at = row.occurred_at,
          .kind = row.kind,
          .deliveries = row.deliveries};
}

endpoint endpoint_to_preview(const store::endpoint_row& row) {
  endpoint out;
  static_cast<endpoint_settings&>(out) = row;
  out.public_id = row.id;
  out.tenant = row.tenant;
  out.kind = kind_of_url(row.url);
  out.headers = with_secrets_masked(row.headers);
  if (row.request_template.empty())
    out.batch = parse_batch(row.batch);
  else
    out.compiled_template = std::make_shared<templates::request_template>(
        templates::compile(templates::mask_credentials(row.request_template)));
  return out;
}

void answer_rendered(call& request, const endpoint& to,
                     const event_content& event) {
  delivery row;
  row.id = 1;
  row.event = event.id;
  row.sequence = to.stream_sequence ? 1 : 0;
  const auto& options = request.on->options;
  const auto message = targets::http_target().encode(
      {to, row, floor<std::chrono::seconds>(std::chrono::system_clock::now())},
      event, {options.header_prefix, options.user_agent});
  if (message.template_error)
    return answer(request, invalid_field("/template", "template_failure",
                                         "cannot be rendered: "
                                             + *message.template_error));
  json_writer out;
  out.note_owner(to.tenant);
  out.begin_object().key("event").string(event_public_id(event.id));
  out.key("method");
  to.kind == target_kind::http ? out.string(to.method) : out.null();
  write_request_headers(out, split_header_lines(message.headers));
  if (find_invalid_utf8(*message.body) == std::string::npos)
    out.key("body").string(*message.body);
  else
    out.key("body_base64").string(encode_base64(*message.body));
  answer_json(request, 200, std::move(out.end_object()));
}

void answer_preview(call& request, store::catalog& db, const event_name& name,
                    const preview_request& asked) {
  const auto event = find_event(db, name);
  if (!event || !may_see(request, *event))
    return answer(request, no_event());
  if (event->erased_at)
    return answer(request, payload_erased(*event));
  std::optional<store::endpoint_row> row;
  if (!asked.endpoint)
    row.emplace().tenant = event->tenant;
  else if (const auto id = parse_endpoint_id(*asked.endpoint))
    row = store::find_endpoint(db, *id);
  if (!row || row->tenant != event->tenant)
    return answer(request, no_endpoint());
  if (asked.request_template)
    row->request_template = *asked.request_template;
  auto payload = store::find_payload(db, event->id);
  if (!payload)
    return answer(request, payload_gone(db, event->id));
  answer_rendered(request, endpoint_to_preview(*row),
                  event_to_preview(*event, std::move(payload->bytes)));
}

void preview_event(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto name = read_event_name(*request);
  if (auto* refused = std::get_if<problem>(&name))
    return answer(*request, std::move(*refused));
  const auto read = [&](object_reader& body, faults& found) {
    preview_request out{read_template(body, found), body.token("endpoint")};
    refuse_prefix(templates::headers_of(out.request_template.value_or("")),
                  request->on->options.header_prefix, "/template/headers",
                  found);
    if (found.empty() && !out.request_template && !out.endpoint)
      body.fail("template", "required", "is missing; give it or endpoint");
    return out;
  };
  auto asked = read_object(*request, preview_body.names(), read);
  if (auto* refused = std::get_if<problem>(&asked))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [name = std::get<event_name>(name),
                                 asked = std::get<preview_request>(asked)](
                                    call& of, store::catalog& db) {
    answer_preview(of, db, name, asked);
  });
}

} // namespace

std::vector<route> preview_routes() {
  return {
      {"POST", "/v1/events/{id}/preview", preview_event, scope::manage,
       belongs::to_filter,
       operation{
           .id = "preview_event",
           .summary = "Render the request for a stored event",
           .about = "Nothing is stored or sent. The delivery id and the "
                    "sequence numbers are examples. Idempotency-Key is "
                    "ignored.",
           .query = {{"tenant", an_own_id,
                      "If set, `{id}` may also be a client-assigned event id "
                      "in this tenant."}},
           .body = &preview_body,
           .example = R"({"template":{"body":{"text":"New ${type}"}}})",
           .answer = &preview_result,
           .refusals = {{410, "payload_erased"}, {410, "payload_expired"}},
           // A stored response would outlive the payload's erasure.
           .deduplicates = true}},
  };
}

} // namespace postrider::api
