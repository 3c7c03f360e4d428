#include "api/common/list.hpp"
#include "api/common/shown_headers.hpp"
#include "api/portal/endpoint_rules.hpp"
#include "api/routes.hpp"
#include "core/crypto/redaction.hpp"
#include "core/http/header_names.hpp"
#include "core/template/header_values.hpp"
#include "store/catalog/deliveries/attempt_inputs.hpp"
#include "targets/broker_target.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

std::vector<header> encoded_headers(const store::attempt_inputs& in,
                                    time_ms started_at,
                                    const wire_options& wire) {
  const auto& to = *in.to;
  const auto sent = targets::target_of(to).encode(
      {to, in.row, std::chrono::floor<std::chrono::seconds>(started_at)},
      *in.event, wire);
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

void write_request(json_writer& out, const store::attempt_row& attempt,
                   const store::attempt_inputs& in, const wire_options& wire) {
  // An earlier URL is not shown anywhere else, and its path may hold a token.
  const auto url =
      attempt.url.empty() || attempt.url == in.current_url
          ? in.current_url
          : origin_of(attempt.url) + '/' + std::string{masked_value};
  out.key("method");
  kind_of_url(url) == target_kind::http ? out.string(in.to->method)
                                        : out.null();
  out.key("url").string(url);
  write_request_headers(
      out, shown_headers(in, encoded_headers(in, attempt.started_at, wire)));
  out.key("endpoint_changed").boolean(in.endpoint_changed);
}

/// Some portal tokens see no value of an endpoint's custom headers.
bool hides_custom_headers(const call& request, store::catalog& db,
                          const endpoint& to) {
  if (!request.who.portal)
    return false;
  const auto row = store::find_endpoint(db, to.public_id);
  return !row || hides_header_values(request.who, *row);
}

/// The part of a template that makes headers. Its values are optional, since
/// the payload may have been erased.
auto masked_header_template(const templates::request_template& from,
                            bool mask_all) {
  auto out = std::make_shared<templates::request_template>();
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

/// Before encoding, since a template can copy a secret to another header.
void mask_inputs(store::attempt_inputs& in, bool mask_all) {
  auto to = std::make_shared<endpoint>(*in.to);
  if (mask_all)
    for (auto& field : to->headers)
      field.value = masked_value;
  if (to->compiled_template) {
    to->compiled_template =
        masked_header_template(*to->compiled_template, mask_all);
    auto event = std::make_shared<event_content>(*in.event);
    event->headers = with_secrets_masked(std::move(event->headers));
    in.event = std::move(event);
  }
  in.to = std::move(to);
}

void answer_request(call& to, store::catalog& db, const attempt_ref& id) {
  const auto attempt = store::find_attempt(db, id);
  if (!attempt)
    return answer(to, no_attempt());
  json_writer out;
  out.note_owner(attempt->tenant);
  out.begin_object();
  if (attempt->sent
      && attempt->error != to_string(attempt_error::template_failure)) {
    auto inputs = store::find_attempt_inputs(db, *attempt);
    if (!inputs)
      return answer(to, not_found("the attempt's event is no longer stored"));
    mask_inputs(*inputs, hides_custom_headers(to, db, *inputs->to));
    write_request(out, *attempt, *inputs,
                  {to.on->options.header_prefix, to.on->options.user_agent});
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
                 .answer = &attempt_request_shown}}};
}

} // namespace postrider::api
