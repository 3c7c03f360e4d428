#include "api/common/list.hpp"
#include "api/common/shown_headers.hpp"
#include "api/events/event_name.hpp"
#include "api/portal/endpoint_rules.hpp"
#include "api/routes.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/redaction.hpp"
#include "core/http/curl_command.hpp"
#include "core/http/header_names.hpp"
#include "core/template/header_values.hpp"
#include "core/utf8.hpp"
#include "store/catalog/deliveries/attempt_inputs.hpp"
#include "store/catalog/events/withheld.hpp"
#include "targets/broker_target.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

constexpr std::size_t max_curl_body = std::size_t{4} << 20;

targets::message encode_again(const store::attempt_inputs& in,
                              time_ms started_at, const wire_options& wire) {
  return targets::target_of(*in.to).encode(
      {*in.to, in.row, std::chrono::floor<std::chrono::seconds>(started_at)},
      *in.event, wire);
}

std::vector<header> encoded_headers(const store::attempt_inputs& in,
                                    const targets::message& sent,
                                    const wire_options& wire) {
  const auto& to = *in.to;
  std::vector<header> out;
  if (to.kind != target_kind::http) {
    for (const auto& [name, value] : targets::broker_headers(sent))
      out.push_back({std::string{name}, std::string{value}});
    return out;
  }
  out = split_header_lines(sent.headers);
  // The HTTP client adds the OAuth 2 token.
  if (to.extras && to.extras->token)
    out.push_back({"authorization", ""});
  // These depend on the rest of the batch, which is not recorded.
  if (to.batch)
    std::erase_if(out, [&](const header& field) {
      return field.name == "webhook-id"
             || (to.extras && to.extras->scheme.has_id_in(field.name))
             || field.name == wire.header_prefix + "Batch-Size"
             || field.name == wire.header_prefix + "Sequence";
    });
  return out;
}

/// Custom headers are masked as in the endpoint and the event.
bool must_mask(const store::attempt_inputs& in, std::string_view name) {
  const auto is = [name](std::string_view other) {
    return same_header_name(name, other);
  };
  const auto* extras = in.to->extras.get();
  if (is("webhook-signature") || is("authorization")
      || (extras && extras->scheme.signs_in(name)))
    return true;
  return is_secret_header(name)
         && (std::ranges::any_of(in.to->headers, is, &header::name)
             || std::ranges::any_of(in.event->headers, is, &header::name));
}

std::vector<header> shown_headers(const store::attempt_inputs& in,
                                  std::vector<header> sent) {
  for (auto& field : sent) {
    if (must_mask(in, field.name))
      field.value = masked_value;
    for (const auto& secret : in.to->hidden)
      if (field.value.find(secret) != std::string::npos)
        redact(field.value, secret);
  }
  return sent;
}

/// Some portal tokens see no value of an endpoint's custom headers.
bool hides_custom_headers(const call& request, store::catalog& db,
                          const endpoint& to) {
  if (!request.who.portal)
    return false;
  const auto row = store::find_endpoint(db, to.public_id);
  return !row || hides_header_values(request.who, *row);
}

/// Header values are optional, since the payload may have been erased.
auto masked_template(const templates::request_template& from, bool mask_all,
                     bool with_body) {
  auto out = std::make_shared<templates::request_template>();
  if (with_body)
    *out = from;
  out->content_type = from.content_type;
  out->headers = from.headers;
  for (auto& field : out->headers) {
    if (mask_all || holds_credential(field))
      field.text = {{}, std::string{masked_value}};
    for (auto& part : field.text.parts)
      part.second.optional = true;
  }
  return out;
}

/// Before encoding, since a template or a format can copy a secret to another
/// header or into the body.
store::attempt_inputs masked_inputs(store::attempt_inputs in, bool mask_all,
                                    bool with_body) {
  auto to = std::make_shared<endpoint>(*in.to);
  if (mask_all)
    for (auto& field : to->headers)
      field.value = masked_value;
  if (to->compiled_template)
    to->compiled_template =
        masked_template(*to->compiled_template, mask_all, with_body);
  auto event = std::make_shared<event_content>(*in.event);
  event->headers = with_secrets_masked(std::move(event->headers));
  in.event = std::move(event);
  in.to = std::move(to);
  return in;
}

/// An attempt's request, with its secrets masked.
struct rebuilt_request {
  std::optional<std::string> method; ///< nothing for a broker
  std::string url;
  std::vector<header> headers;
  bytes_ptr body; ///< null if the template cannot be rendered any more
};

rebuilt_request rebuild_request(const call& request, store::catalog& db,
                                const store::attempt_row& attempt,
                                const store::attempt_inputs& stored) {
  const wire_options wire{request.on->options.header_prefix,
                          request.on->options.user_agent};
  const bool mask_all = hides_custom_headers(request, db, *stored.to);
  auto in = masked_inputs(stored, mask_all, true);
  auto sent = encode_again(in, attempt.started_at, wire);
  rebuilt_request out;
  out.body = sent.body;
  if (sent.template_error) {
    in = masked_inputs(stored, mask_all, false);
    sent = encode_again(in, attempt.started_at, wire);
  }
  // An earlier URL is not shown anywhere else, and its path may hold a token.
  out.url = attempt.url.empty() || attempt.url == in.current_url
                ? in.current_url
                : origin_of(attempt.url) + '/' + std::string{masked_value};
  if (kind_of_url(out.url) == target_kind::http)
    out.method = in.to->method;
  out.headers = shown_headers(in, encoded_headers(in, sent, wire));
  return out;
}

bool made_request(const store::attempt_row& attempt) {
  return attempt.sent
         && attempt.error != to_string(attempt_error::template_failure);
}

problem no_event_of_attempt() {
  return not_found("the attempt's event is no longer stored");
}

void answer_request(call& to, store::catalog& db, const attempt_ref& id) {
  const auto attempt = store::find_attempt(db, id);
  if (!attempt)
    return answer(to, no_attempt());
  json_writer out;
  out.note_owner(attempt->tenant);
  out.begin_object();
  if (made_request(*attempt)) {
    const auto inputs = store::find_attempt_inputs(db, *attempt);
    if (!inputs)
      return answer(to, no_event_of_attempt());
    auto request = rebuild_request(to, db, *attempt, *inputs);
    out.key("method");
    request.method ? out.string(*request.method) : out.null();
    out.key("url").string(request.url);
    write_request_headers(out, std::move(request.headers));
    out.key("endpoint_changed").boolean(inputs->endpoint_changed);
  } else {
    out.key("method").null().key("url").null();
    out.key("headers").begin_object().end_object();
  }
  out.end_object();
  answer_json(to, 200, std::move(out));
}

void get_attempt_request(call_ptr request) {
  ask_store_by_id(std::move(request), parse_attempt_id, no_attempt,
                  answer_request);
}

/// How the rebuilt request can differ from the one that was sent.
void write_request_notes(json_writer& out, const store::attempt_inputs& in,
                         const rebuilt_request& request) {
  const auto is_masked = [](std::string_view text) {
    return text.find(masked_value) != text.npos;
  };
  std::string masked = is_masked(request.url) ? "the URL's path" : "";
  const auto add = [&](std::string_view name) {
    masked.append(masked.empty() ? "" : ", ").append(name);
  };
  for (const auto& [name, value] : request.headers)
    if (is_masked(value))
      add(name);
  if (is_masked(*request.body) && !is_masked(*in.event->payload))
    add("part of the body");
  out.key("notes").begin_array();
  if (!masked.empty())
    out.string("Secrets are masked as " + std::string{masked_value} + " in: "
               + masked + ". A receiver that checks them rejects this copy.");
  if (in.to->batch && in.to->kind == target_kind::http)
    out.string("The endpoint takes batches. Only this delivery's item is "
               "shown, since the rest of its batch is not recorded.");
  if (in.to->extras && in.to->extras->identity)
    out.string("The endpoint's client certificate is not included.");
  if (in.endpoint_changed)
    out.string("The endpoint has changed since, so the request that was "
               "sent may have differed.");
  out.end_array();
}

void answer_request_body(call& to, store::catalog& db, const attempt_ref& id) {
  const auto attempt = store::find_attempt(db, id);
  if (!attempt || !may_see(to, *attempt))
    return answer(to, no_attempt());
  if (!made_request(*attempt))
    return answer(to,
                  problem{409, "wrong_state", "this attempt sent no request"});
  const auto inputs = store::find_attempt_inputs(db, *attempt);
  // Read afterwards, so that a payload that was just erased is noticed.
  const auto event = store::find_event(db, attempt->event);
  if (!inputs || !event)
    return answer(to, no_event_of_attempt());
  if (event->erased_at)
    return answer(to, payload_erased(*event));
  if (store::is_withheld(db, *event))
    return answer(to, payload_withheld());
  const auto request = rebuild_request(to, db, *attempt, *inputs);
  if (!request.body)
    return answer(to, problem{409, "wrong_state",
                              "the endpoint's current template cannot be "
                              "rendered for this event"});
  const auto& body = *request.body;
  json_writer out;
  out.begin_object();
  if (find_invalid_utf8(body) == std::string::npos)
    out.key("body").string(body);
  else
    out.key("body_base64").string(encode_base64(body));
  out.key("size").number(std::ssize(body));
  out.key("curl");
  if (request.method && body.size() <= max_curl_body)
    out.string(
        curl_command(*request.method, request.url, request.headers, body));
  else
    out.null();
  write_request_notes(out, *inputs, request);
  answer_json(to, 200, std::move(out.end_object()));
}

void get_attempt_request_body(call_ptr request) {
  ask_store_by_id(std::move(request), parse_attempt_id, no_attempt,
                  answer_request_body);
}

const shape attempt_body_shown{
    "AttemptRequestBody",
    "",
    {{"body", a_text, "If it is UTF-8."},
     {"body_base64", a_text, "Otherwise."},
     {"size", a_count, "In bytes.", always},
     {"curl", or_null(a_text),
      "A command for a POSIX shell that sends the request. Null for a broker, "
      "or for a body over 4 MiB.",
      always},
     {"notes", list_of(a_text),
      "How this request differs from the one that was sent, such as by masked "
      "secrets.",
      always}}};

const shape attempt_request_shown{
    "AttemptRequest",
    "",
    {{"method", or_null(a_text), "Null for a broker, or if nothing was sent.",
      always},
     {"url", or_null(a_text),
      "Null if nothing was sent. The path is masked unless the endpoint still "
      "has this URL.",
      always},
     {"headers", some_headers, "Signatures and credentials are masked.",
      always},
     {"endpoint_changed", a_flag,
      "Whether the endpoint was edited after the attempt, so that the headers "
      "may differ from those sent."}}};

} // namespace

std::vector<route> attempt_request_routes() {
  return {
      {"GET", "/v1/attempts/{id}/request", get_attempt_request, scope::read,
       belongs::to_attempt,
       operation{.id = "get_attempt_request",
                 .summary = "Get the URL and headers of an attempt's request",
                 .about = "Requests are not stored. This one is rebuilt from "
                          "the attempt, its event and the endpoint's current "
                          "settings.",
                 .answer = &attempt_request_shown}},
      {"GET", "/v1/attempts/{id}/request/body", get_attempt_request_body,
       scope::read, belongs::to_attempt,
       operation{.id = "get_attempt_request_body",
                 .summary = "Get an attempt's request body and a cURL command",
                 .about = "The body is rebuilt with the endpoint's current "
                          "template and format. Secrets are masked.",
                 .answer = &attempt_body_shown,
                 .refusals = {{409, "not_due"},
                              {409, "wrong_state"},
                              {410, "payload_erased"},
                              {410, "payload_expired"}}}}};
}

} // namespace postrider::api
