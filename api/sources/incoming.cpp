#include "api/sources/incoming.hpp"

#include "api/events/ingest_answers.hpp"
#include "api/handler_pool.hpp"
#include "api/sources/webhook_directory.hpp"
#include "api/sources/webhook_settings.hpp"
#include "core/http/client_address.hpp"
#include "core/http/gunzip.hpp"
#include "core/http/header_names.hpp"
#include "core/names.hpp"
#include "core/public_id.hpp"
#include "sources/webhook/rejection_log.hpp"
#include "sources/webhook/reply.hpp"
#include "sources/webhook/verify.hpp"
#include "sources/webhook/webhook_event.hpp"
#include "store/catalog/events/events.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace postrider::api {

namespace {

using namespace std::chrono_literals;
using webhook::rejection;
using incoming_clock = webhook_directory::clock;
using incoming_source = std::shared_ptr<const webhook_directory::source>;

// How old the node's copy of the sources may be: before it is refreshed in the
// background, before a request waits for that, and when it rejects a request.
// The last one limits a flood of bad requests to five queries a second.
constexpr auto refresh_after = 500ms;
constexpr auto max_age_to_accept = 2s;
constexpr auto max_age_to_reject = 200ms;

void finish_incoming(call& to, net::server_response response) {
  to.on->options.meters->incoming.route.record(
      response.status, incoming_clock::now() - to.since);
  add_common_headers(response, to.id);
  to.body_reservation.reset();
  to.respond(std::move(response));
}

void finish_incoming(call& to, problem what) {
  finish_incoming(to, to_response(std::move(what), to.path, to.id));
}

void finish_incoming(call& to, webhook::reply reply) {
  reply.headers.push_back({"Content-Type", std::string{reply.content_type}});
  finish_incoming(to, net::server_response{200, std::move(reply.headers),
                                           std::move(reply.body)});
}

void reject_webhook(call& request, const incoming_source& source, rejection why,
                    problem response) {
  const auto& on = *request.on;
  on.options.meters->incoming.rejected.at(static_cast<std::size_t>(why)).add();
  on.rejections->add(source->id, source->tenant, why,
                     to_string(address_of(request)), request.id);
  if (response.detail.empty())
    response.detail = webhook::rejection_detail(source->settings.from, why);
  finish_incoming(request, std::move(response));
}

void reject_unknown_source(call& request) {
  request.on->options.meters->incoming.unknown_source.add();
  finish_incoming(request, not_found("source not found"));
}

void reject_method(call& request) {
  finish_incoming(request, problem{405,
                                   "method_not_allowed",
                                   "only POST is allowed for this path",
                                   {},
                                   {{"Allow", "POST"}}});
}

void finish_publishing(call& request, const incoming_source& source,
                       const ingest_answer& said) {
  using status = ingest_result::status;
  if (said.what == ingest_status::unavailable)
    return finish_incoming(
        request, try_again("storage_unavailable",
                           "the database is temporarily unavailable"));
  if (auto refused = refusal_of(said))
    return finish_incoming(request, *std::move(refused));
  const auto& result = said.results.front();
  if (result.what == status::unknown_tenant)
    return reject_unknown_source(request);
  if (auto refused = refusal_of(result, key_source::id))
    return reject_webhook(request, source,
                          result.what == status::over_quota
                              ? rejection::tenant_quota
                              : rejection::schema_mismatch,
                          *std::move(refused));
  request.on->rejections->add_accepted(source->id);
  request.on->options.meters->stored(event_source::webhook, result, false);
  finish_incoming(request,
                  webhook::accepted_reply(source->settings.from,
                                          event_public_id(result.id),
                                          result.what == status::duplicate));
}

void submit_webhook(const call_ptr& request, new_event event,
                    ingest_callback done) {
  std::vector<new_event> events;
  events.push_back(std::move(event));
  request->on->engine.ingest->submit(std::move(events), std::move(done),
                                     resume_in_turn(request));
}

/// `said` calls the request a duplicate. It is none if the earlier event came
/// from another hook, and then `again` is published. Comparing with the stored
/// event keeps the keys that every release uses.
void publish_if_other_hook(const call_ptr& request,
                           const incoming_source& source, new_event again,
                           const ingest_answer& said) {
  const auto event = std::make_shared<new_event>(std::move(again));
  const auto publish = [request, source, event] {
    submit_webhook(request, std::move(*event),
                   [request, source](const ingest_answer& second) {
                     finish_publishing(*request, source, second);
                   });
  };
  request->on->engine.query(
      {.tenant = source->tenant},
      [=](store::catalog& db) {
        const auto first = store::find_event(db, said.results.front().id);
        if (!first
            || webhook::are_from_other_hooks(first->headers, event->headers))
          publish();
        else
          finish_publishing(*request, source, said);
      },
      // GitHub does not retry, so a duplicate is better than a loss.
      [publish](const store::error&) { publish(); });
}

void publish_webhook(const call_ptr& request, const incoming_source& source,
                     const webhook::request& in,
                     incoming_clock::time_point now) {
  const auto& on = *request->on;
  auto turn = on.webhooks->admit(*source, now);
  if (turn.granted)
    turn = on.engine.ingest->admit(source->tenant);
  if (!turn.granted) {
    const auto wait = std::max(turn.next_in, std::chrono::seconds{1}).count();
    return reject_webhook(
        *request, source, rejection::rate_limited,
        {429, "rate_limited", "", {}, {{"Retry-After", std::to_string(wait)}}});
  }
  auto event = webhook::to_event(source->id, source->settings, in,
                                 on.options.header_prefix);
  event.tenant = source->tenant;
  event.correlation_id = request->id;
  event.payload = std::move(request->request.body);
  std::shared_ptr<new_event> again;
  if (auto key = webhook::key_for_other_hook(source->settings, event);
      !key.empty()) {
    again = std::make_shared<new_event>(event);
    again->key = std::move(key);
  }
  submit_webhook(
      request, std::move(event),
      [request, source, again](const ingest_answer& said) {
        if (again && said.what == ingest_status::stored
            && said.results.front().what == ingest_result::status::duplicate)
          publish_if_other_hook(request, source, std::move(*again), said);
        else
          finish_publishing(*request, source, said);
      });
}

std::optional<rejection> verify_webhook(const incoming_source& source,
                                        const webhook::request& in,
                                        incoming_clock::time_point now) {
  const auto time = std::chrono::floor<std::chrono::seconds>(
      std::chrono::system_clock::now());
  const auto result = webhook::verify(source->settings, source->keys, in, time);
  if (result != rejection::bad_signature || now >= source->previous_until)
    return result;
  return webhook::verify(source->settings, source->previous_keys, in, time);
}

webhook::request view_of(const net::server_request& from) {
  return {from.target, from.headers, from.body, from.method};
}

/// Makes the query the body, as a form.
void move_query_to_body(net::server_request& request) {
  request.body = std::string{view_of(request).query()};
  std::erase_if(request.headers, [](const header& field) {
    return has_header_prefix(field.name, "content-");
  });
  request.headers.push_back(
      {"Content-Type", "application/x-www-form-urlencoded"});
}

bool is_too_large(const call& request, const webhook::settings& source) {
  auto size = request.request.body.size();
  if (const auto declared = request.request.find("content-length");
      declared && request.request.read_body)
    std::from_chars(declared->data(), declared->data() + declared->size(),
                    size);
  return size > body_limit_of(source, request.on->options);
}

/// One pass over a request. It starts again after each wait, for the body or
/// for newer sources, so it never acts on a source it read before one.
class webhook_request {
public:
  /// `is_confirmed`: the sources were just read for it.
  static void handle(call_ptr request, bool is_confirmed = false) {
    const auto& in = request->request;
    const auto& on = *request->on;
    const auto pass = is_confirmed ? run_pass<true> : run_pass<false>;
    const auto source = on.webhooks->find(request->parameter);
    if (in.read_body)
      return pass(std::move(request));
    // A source that is new to this node has no known tenant yet.
    on.handlers->run(std::move(request), source ? source->tenant : "",
                     std::ranges::any_of(in.headers, declares_gzip), pass);
  }

private:
  template <bool IsConfirmed>
  static void run_pass(call_ptr request) {
    webhook_request{std::move(request), IsConfirmed}.run();
  }

  webhook_request(call_ptr request, bool is_confirmed)
      : request_{std::move(request)},
        sources_{*request_->on->webhooks},
        is_confirmed_{is_confirmed
                      || sources_.is_current(now_ - max_age_to_reject)} {}

  void run() {
    if (!is_confirmed_ && !sources_.is_current(now_ - max_age_to_accept))
      return confirm();
    if (!sources_.is_current(now_ - refresh_after))
      sources_.refresh();
    const auto source = sources_.find(request_->parameter);
    if (!source)
      return is_confirmed_ ? reject_unknown_source(*request_) : confirm();
    if (request_->request.method == "GET"
        && webhook::sender_of_get(view_of(request_->request))
               != source->settings.from)
      return is_confirmed_ ? reject_method(*request_) : confirm();
    if (source->keys.empty())
      return finish_incoming(
          *request_, try_again("secret_locked",
                               "this node cannot decrypt the source's secret "
                               "or read its settings"));
    if (is_too_large(*request_, source->settings))
      return reject(source, rejection::too_large,
                    {413, "payload_too_large",
                     "the body exceeds the source's limit of "
                         + std::to_string(body_limit_of(source->settings,
                                                        request_->on->options))
                         + " bytes"});
    if (request_->request.read_body)
      return read_body(source->tenant);
    const auto in = view_of(request_->request);
    const auto refused = verify_webhook(source, in, now_);
    if (!refused && std::ranges::any_of(in.headers, declares_gzip))
      return inflate(source, in);
    respond(source, in, refused);
  }

  /// The id and type come from the inflated body; the event keeps the original.
  void inflate(const incoming_source& source, webhook::request in) {
    if (!sources_.allows_gzip())
      return finish_incoming(
          *request_, try_again("upgrade_in_progress",
                               "gzip is accepted once every node is upgraded"));
    const auto result =
        gunzip(in.body, body_limit_of(source->settings, request_->on->options));
    if (const auto* plain = std::get_if<std::string>(&result)) {
      in.body = *plain;
      respond(source, in, std::nullopt);
    } else if (std::get<gunzip_error>(result) == gunzip_error::too_large) {
      reject(source, rejection::too_large,
             {413, "payload_too_large",
              "the inflated body exceeds effective_max_body_bytes or 4 MiB"});
    } else {
      reject(source, rejection::bad_encoding, {400, "malformed_request"});
    }
  }

  void respond(const incoming_source& source, const webhook::request& in,
               std::optional<rejection> refused) {
    if (auto reply = webhook::handshake_reply(
            source->settings, source->keys.front(), in, !refused)) {
      request_->on->options.meters->incoming.handshakes.add();
      return finish_incoming(*request_, *std::move(reply));
    }
    if (in.method == "GET" && source->settings.from == webhook::provider::meta)
      return reject(source, rejection::bad_signature,
                    {403, "forbidden",
                     "hub.mode must be subscribe, and hub.verify_token the "
                     "source's verify_token"});
    if (refused) {
      problem response{401, "unauthenticated"};
      // Some senders give their credentials only after this challenge.
      if (source->settings.from == webhook::provider::basic)
        response.headers.push_back(
            {"WWW-Authenticate",
             R"(Basic realm="postrider", charset="UTF-8")"});
      return reject(source, *refused, std::move(response));
    }
    publish_webhook(request_, source, in, now_);
  }

  /// Another node may just have changed the source.
  void reject(const incoming_source& source, rejection why, problem response) {
    if (!is_confirmed_)
      return confirm();
    reject_webhook(*request_, source, why, std::move(response));
  }

  void confirm() {
    sources_.await(
        now_ - max_age_to_reject, [request = request_](bool is_read) {
          if (is_read)
            return handle(request, true);
          finish_incoming(*request,
                          try_again("storage_unavailable",
                                    "the database is temporarily unavailable"));
        });
  }

  /// A provider sends from the same addresses for all tenants.
  void read_body(const std::string& tenant) {
    auto done = [request = request_,
                 tenant](std::optional<net::received_body> body) {
      if (!body) {
        note_throttled(*request, tenant, shared_resource::ingest_queue);
        return finish_incoming(*request, try_again("overloaded",
                                                   "too many request bytes are "
                                                   "buffered; retry later"));
      }
      request->request.body = std::move(body->bytes);
      request->body_reservation = std::move(body->reservation);
      request->since = incoming_clock::now();
      handle(request);
    };
    std::exchange(request_->request.read_body, nullptr)(
        {tenant + ' ' + client_network(address_of(*request_)),
         std::move(done)});
  }

  call_ptr request_;
  webhook_directory& sources_;
  incoming_clock::time_point now_ = incoming_clock::now();
  bool is_confirmed_;
};

} // namespace

void receive_webhook(call_ptr request) {
  auto id = request->path.substr(incoming_prefix.size());
  if (id.ends_with('/'))
    id.remove_suffix(1);
  set_parameters(*request, {id});
  if (!is_id(request->parameter))
    return reject_unknown_source(*request);
  auto& in = request->request;
  if (in.method == "GET" && !in.read_body
      && webhook::sender_of_get(view_of(in)))
    move_query_to_body(in);
  else if (in.method != "POST")
    return reject_method(*request);
  webhook_request::handle(std::move(request));
}

} // namespace postrider::api
