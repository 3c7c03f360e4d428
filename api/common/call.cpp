#include "api/common/call.hpp"

#include "api/common/repeats.hpp"
#include "api/common/request_id.hpp"
#include "api/routes.hpp"
#include "store/catalog/foreign.hpp"

namespace postrider::api {

namespace {

problem problem_of(const store::error& error) {
  using kind = store::error::kind;
  switch (error.what_kind()) {
  case kind::transient:
  case kind::broken:
    return try_again("storage_unavailable",
                     "the database is temporarily unavailable");
  case kind::conflict:
  case kind::defect:
    break;
  }
  return {500, "internal", "a database statement failed"};
}

/// What is another tenant's and got as far as here.
problem nothing_there() {
  return not_found("resource not found");
}

/// Refused before an event of it was looked at.
bool brings_events(const call& request) {
  return request.chosen && request.chosen->needs == scope::ingest;
}

} // namespace

void answer(call& to, net::server_response response) {
  if (to.repeatable)
    return answer_and_keep(to.shared_from_this(), std::move(response));
  to.on->options.meters->answered(to.chosen, response.status,
                                  std::chrono::steady_clock::now() - to.since);
  for (auto& one : to.also)
    response.headers.push_back(std::move(one));
  add_common_headers(response, to.id);
  to.respond(std::move(response));
}

void answer(call& to, problem what) {
  if (brings_events(to))
    to.on->options.meters->rejected(what.code);
  answer(to, to_response(std::move(what), to.path, to.id));
}

void answer_json(call& to, int status, json_writer body,
                 std::vector<header> headers) {
  if (to.who.tenant && body.shows_another_than(*to.who.tenant))
    return answer(to, nothing_there());
  headers.push_back({"Content-Type", "application/json"});
  answer(to, net::server_response{status, std::move(headers), body.take()});
}

std::string_view address_of(const call& request) {
  const std::string_view peer = request.request.peer;
  return peer.substr(0, peer.rfind(':'));
}

store::author author_of(const call& request) {
  store::author out;
  out.key = request.who.key;
  out.what = "configuration";
  out.address = address_of(request);
  out.request = request.id;
  out.tenant = request.who.tenant;
  return out;
}

asker asker_of(const call& request) {
  // Before its path is looked at, a call asks who it comes from.
  return {request.who.tenant.value_or(""), !request.chosen};
}

void ask_store(call_ptr of, std::function<void(call&, store::catalog&)> job) {
  const auto& engine = of->on->engine;
  engine.query(
      asker_of(*of),
      [of, job = std::move(job)](store::catalog& db) {
        db.act_as(author_of(*of));
        db.hold_to(of->on->options.quota);
        try {
          job(*of, db);
        } catch (const store::quota_reached& full) {
          answer(*of, problem{409, "tenant_quota", full.what()});
        } catch (const store::foreign_change&) {
          answer(*of, nothing_there());
        }
      },
      [of](const store::error& error) { answer(*of, problem_of(error)); });
}

} // namespace postrider::api
