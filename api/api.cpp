#include "api/api.hpp"

#include "api/auth/auth.hpp"
#include "api/auth/key_directory.hpp"
#include "api/auth/stranger_watch.hpp"
#include "api/auth/token_owners.hpp"
#include "api/common/call.hpp"
#include "api/common/response_share.hpp"
#include "api/events/waiting_room.hpp"
#include "api/handler_pool.hpp"
#include "api/openapi/operation.hpp"
#include "api/portal/cors.hpp"
#include "api/routes.hpp"
#include "api/sources/incoming.hpp"
#include "api/sources/webhook_directory.hpp"
#include "api/svix/app_directory.hpp"
#include "api/svix/open_routes.hpp"
#include "api/ui/pages.hpp"
#include "core/crypto/signature.hpp"
#include "core/limits/change_budget.hpp"
#include "net/server/body_budget.hpp"
#include "sources/webhook/rejection_log.hpp"

#include <algorithm>
#include <atomic>
#include <utility>

namespace postrider::api {

namespace {

std::string_view code_for(int status) {
  switch (status) {
  case 405:
    return "method_not_allowed";
  case 408:
    return "request_timeout";
  case 413:
    return "payload_too_large";
  case 414:
    return "uri_too_long";
  case 415:
    return "unsupported_media_type";
  case 417:
    return "expectation_failed";
  case 431:
    return "headers_too_large";
  case 500:
    return "internal";
  case 501:
    return "not_implemented";
  case 503:
    return "overloaded";
  case 505:
    return "version_not_supported";
  default:
    return "malformed_request";
  }
}

/// A call as the server's thread and the engine's hand it on, counted while it
/// lives.
call_ptr make_call(const std::shared_ptr<const service>& on,
                   net::server_request request,
                   net::http_server::respond respond) {
  auto meters = on->options.meters;
  ++meters->in_flight;
  call_ptr made{new call, [meters](call* done) {
                  delete done;
                  --meters->in_flight;
                }};
  made->on = on;
  made->request = std::move(request);
  made->respond = std::move(respond);
  made->id = request_id_from(made->request.find("x-request-id"));
  const std::string_view target = made->request.target;
  made->path = target.substr(0, target.find('?'));
  made->query = target.substr(std::min(made->path.size() + 1, target.size()));
  return made;
}

/// The parts of `base` outlast a change of options.
std::shared_ptr<const service> with_options(service base, api_options options) {
  base.engine.ingest->configure(options.ingest_rate, options.daily_bytes);
  base.key_digest = sha256(options.key);
  base.options = std::move(options);
  return std::make_shared<const service>(std::move(base));
}

constexpr std::string_view document_path = "/openapi.json";

/// Needs no key: it says what everybody may know.
void answer_document(call& to) {
  const auto& method = to.request.method;
  if (method != "GET" && method != "HEAD")
    return answer(to, problem{405,
                              "method_not_allowed",
                              "only GET is allowed for this path",
                              {},
                              {{"Allow", "GET"}}});
  answer(to, net::server_response{
                 200, {{"Content-Type", "application/json"}}, openapi()});
}

void begin(call_ptr request) {
  // A payload has the type that it was sent with.
  if (!request->path.ends_with("/payload"))
    if (auto refused = refuse_accept(*request))
      return answer(*request, std::move(*refused));
  dispatch(std::move(request));
}

} // namespace

struct live_api::state {
  std::atomic<std::shared_ptr<const service>> now;
};

live_api::live_api(api_options options, ports engine)
    : state_{std::make_shared<state>()} {
  service base;
  base.keys = std::make_shared<key_directory>();
  base.apps = std::make_shared<svix::app_directory>();
  base.strangers = std::make_shared<stranger_watch>();
  base.room = std::make_shared<waiting_room>(engine);
  base.webhooks = std::make_shared<webhook_directory>(engine.query);
  base.rejections = std::make_shared<webhook::rejection_log>(engine.query);
  base.handlers = std::make_shared<handler_pool>(engine.handler_threads,
                                                 engine.note_throttled);
  base.tokens = std::make_shared<token_owners>();
  base.changes = std::make_shared<change_budget>();
  base.responses = std::make_shared<net::server::body_budget>();
  base.responses->set_limit(response_buffer_limit);
  base.engine = std::move(engine);
  state_->now = with_options(std::move(base), std::move(options));
}

void live_api::apply(api_options options) {
  state_->now = with_options(*state_->now.load(), std::move(options));
}

void live_api::sources_changed() {
  state_->now.load()->webhooks->invalidate();
}

void live_api::record_rejections() {
  state_->now.load()->rejections->flush_if_due();
}

void live_api::end_waits() {
  state_->now.load()->room->close();
  state_->now.load()->handlers->close();
}

net::http_server::handler live_api::handler() const {
  return [state = state_](net::server_request request,
                          net::http_server::respond respond) {
    auto made =
        make_call(state->now.load(), std::move(request), std::move(respond));
    if (made->path.starts_with(incoming_prefix))
      return receive_webhook(std::move(made));
    if (made->path == document_path)
      return answer_document(*made);
    if (is_ui_path(made->path))
      return serve_ui(*made);
    if (auto response = svix::open_response(*made))
      return answer(*made, *std::move(response));
    if (is_portal_preflight(*made))
      return answer_preflight(*made);
    authenticate(std::move(made), begin);
  };
}

net::http_server::handler live_api::incoming_handler() const {
  return [state = state_](net::server_request request,
                          net::http_server::respond respond) {
    auto made =
        make_call(state->now.load(), std::move(request), std::move(respond));
    if (made->path.starts_with(incoming_prefix))
      return receive_webhook(std::move(made));
    answer(*made, not_found("path not found"));
  };
}

net::http_server::handler make_api(api_options options, ports engine) {
  return live_api{std::move(options), std::move(engine)}.handler();
}

net::server_response refuse(int status, std::string_view detail) {
  problem what{status, code_for(status), std::string{detail}};
  if (status == 503)
    what.headers.push_back({"Retry-After", "1"});
  if (status == 405)
    what.headers.push_back({"Allow", "GET, POST, PUT, PATCH, DELETE"});
  auto id = make_request_id();
  auto response = to_response(std::move(what), "", id);
  add_common_headers(response, id);
  return response;
}

} // namespace postrider::api
