#include "api/common/header_body.hpp"
#include "api/common/list.hpp"
#include "api/common/rfc3339.hpp"
#include "api/endpoints/test_send.hpp"
#include "api/events/event_body.hpp"
#include "api/openapi/bodies.hpp"
#include "api/routes.hpp"
#include "core/http/echoed_secrets.hpp"
#include "core/http/redirect.hpp"
#include "store/catalog/fresh_id.hpp"
#include "targets/http/wire.hpp"

namespace postrider::api {

namespace {

std::variant<event_ptr, problem> read_sample_event(const call& request) {
  const std::string_view bytes = request.request.body;
  auto text = read_json(bytes.empty() ? std::string_view{"{}"} : bytes);
  if (auto* fault = std::get_if<json_fault>(&text))
    return malformed_json(*fault);
  faults found;
  auto sample = read_sample(std::get<json_value>(text),
                            request.on->options.max_body, found);
  refuse_prefix(sample.headers, request.on->options.header_prefix, "/headers",
                found);
  if (!found.empty())
    return invalid_body(found);
  event_content out;
  out.id = store::fresh_id();
  out.type = std::move(sample.type);
  out.content_type = std::move(sample.content_type);
  out.headers = std::move(sample.headers);
  out.payload = std::make_shared<const std::string>(std::move(sample.payload));
  return std::make_shared<const event_content>(std::move(out));
}

void write_result(json_writer& out, const sample_request& sent,
                  const attempt_result& result) {
  const auto judged =
      targets::target_of(*sent.to).classify({*sent.to, sent.row, {}}, result);
  const bool arrived = judged.what == classification::action::succeed;
  auto shown = result;
  mask_echoed_secrets(shown, *sent.to, {&sent.event, 1});
  out.begin_object();
  out.key("endpoint").string(endpoint_public_id(sent.to->public_id));
  out.key("event").string(event_public_id(sent.event->id));
  out.key("webhook_id").string(webhook_id(sent.row));
  out.key("type").string(sent.event->type);
  out.key("outcome").string(arrived ? "succeeded" : "failed");
  out.key("status_code");
  result.status ? out.number(*result.status) : out.null();
  out.text_if("error", to_string(result.error));
  out.text_if("detail", arrived ? shown.detail : failure_detail(shown));
  if (!arrived)
    out.key("would_retry").boolean(is_retried(judged, sent.to->retry));
  out.key("duration_ms").number(result.timings.total.count());
  out.key("timings_ms").begin_object();
  out.key("dns").number(result.timings.dns.count());
  out.key("connect").number(result.timings.connect.count());
  out.key("tls").number(result.timings.tls.count());
  out.key("first_byte").number(result.timings.first_byte.count());
  out.end_object();
  out.key("response").begin_object();
  out.key("body_excerpt").string(shown.body_excerpt);
  out.end_object().end_object();
}

void answer_result(call& to, const sample_request& sent,
                   const attempt_result& result) {
  json_writer out;
  write_result(out, sent, result);
  answer_json(to, 200, std::move(out));
}

void test_endpoint(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  const auto id = parse_endpoint_id(request->parameter);
  if (!id)
    return answer(*request, no_endpoint());
  auto event = read_sample_event(*request);
  if (auto* refused = std::get_if<problem>(&event))
    return answer(*request, std::move(*refused));
  ask_store(request, [request, id = *id, event = std::get<event_ptr>(event)](
                         call&, store::catalog& db) {
    send_test(request, db, id, event, answer_result);
  });
}

const shape sample_result{
    "SampleResult",
    "",
    {{"endpoint", id_of_kind("ep"), "", always},
     {"event", id_of_kind("evt"), "", always},
     {"webhook_id", a_text, "", always},
     {"type", a_text, "", always},
     {"outcome", one_of({"succeeded", "failed"}), "", always},
     {"status_code", or_null(a_count), "", always},
     {"error", a_text, "Error code, if no HTTP status was received."},
     {"detail", a_text,
      "Human-readable explanation of `error`, or a redirect's `Location`."},
     {"would_retry", a_flag,
      "On failure, whether a real delivery would be retried."},
     {"duration_ms", a_count, "", always},
     {"timings_ms",
      object_of({{"dns", a_count, "", always},
                 {"connect", a_count, "", always},
                 {"tls", a_count, "", always},
                 {"first_byte", a_count, "", always}}),
      "", always},
     {"response",
      object_of({{"body_excerpt", a_text, "The start of the response body.",
                  always}}),
      "", always}}};

} // namespace

std::vector<route> sample_routes() {
  return {
      {"POST", "/v1/endpoints/{id}/test", test_endpoint, scope::manage,
       belongs::to_endpoint,
       operation{
           .id = "test_endpoint",
           .summary = "Send a test event to an endpoint",
           .about = "Sent immediately, regardless of the endpoint's state. The "
                    "request is signed like a delivery but not recorded.",
           .body = &sample_body,
           .example = R"({"type":"order.paid","payload":{"order":17}})",
           .may_be_empty = true,
           .answer = &sample_result,
           .refusals = {{409, "unusable"},
                        {503, "overloaded"},
                        {503, "draining"}}}},
  };
}

} // namespace postrider::api
